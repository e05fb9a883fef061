//! Puts what a figure needs into the page itself, because an adapter returns only text to its generator.

use base64ct::{Base64, Encoding as _};

use crate::blocks::Html;

// `cargo xtask viewer` builds these two from `www/src/app/notes`.
const STYLE: &str = include_str!("figure.css");
const SCRIPT: &str = include_str!("stepper.js");

/// The style and the script that all figures of one page share.
#[derive(Default)]
pub(super) struct PageAssets {
    are_included: bool,
}

impl PageAssets {
    /// Returns a figure's markup. The first figure of the page brings the style and the script.
    pub(super) fn attach_to(&mut self, figure: Html) -> String {
        let figure = figure.into_markup();
        if self.are_included {
            return figure;
        }
        self.are_included = true;
        let style = STYLE.trim_end();
        let script = inline_script();
        format!("<div><style>{style}</style>{figure}{script}</div>")
    }
}

/// Returns the element with the small script that works the figures' buttons.
pub(super) fn inline_script() -> String {
    format!("<script>{}</script>", SCRIPT.trim_end())
}

/// Returns an address that holds the picture itself.
pub(super) fn data_address(svg: &str) -> String {
    let encoded = Base64::encode_string(svg.as_bytes());
    format!("data:image/svg+xml;base64,{encoded}")
}
