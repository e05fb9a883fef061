//! The colours of a picture. The defaults are those of the page.

use serde::Deserialize;

/// The palette of Okabe and Ito, with a darker green and vermilion. Each row has the colour, that of text on it, and
/// those of lines on a light and on a dark background.
const TERMS: [[&str; 4]; 7] = [
    ["#0072b2", "#fff", "#0072b2", "#2b8fcc"],
    ["#e69f00", "#000", "#bd8200", "#e69f00"],
    ["#007d5b", "#fff", "#007d5b", "#1fa07c"],
    ["#cc79a7", "#000", "#bf6c9a", "#cc79a7"],
    ["#56b4e9", "#000", "#4193c2", "#56b4e9"],
    ["#b84f00", "#fff", "#b84f00", "#d5691a"],
    ["#f0e442", "#000", "#969026", "#f0e442"],
];

/// The colours of a picture, as CSS writes them.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Colours {
    /// The colour of the page, and of marks that lie on a line.
    pub ground: String,
    /// The background of a figure.
    pub panel: String,
    /// The colour of text and arrows.
    pub ink: String,
    /// The colour of less important text.
    pub muted: String,
    /// The colour of faint lines.
    pub line: String,
    /// The colour of emphasis.
    pub accent: String,
    /// The colour of faults and harm.
    pub danger: String,
    /// The colour of commits.
    pub success: String,
    /// The colours that successive terms cycle through. There is at least one.
    pub terms: Vec<TermColours>,
}

/// The variants of a term's colour.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TermColours {
    /// The colour of areas.
    pub fill: String,
    /// The colour of text on such an area.
    pub ink: String,
    /// The colour of lines, which contrasts with the background.
    pub edge: String,
}

impl Colours {
    /// Returns the colours for a light or a dark page.
    pub fn of(is_dark: bool) -> Self {
        let pick = |light: &str, dark: &str| if is_dark { dark } else { light }.to_owned();
        let term = |&[fill, ink, on_light, on_dark]: &[&str; 4]| TermColours {
            fill: fill.into(),
            ink: ink.into(),
            edge: pick(on_light, on_dark),
        };
        Self {
            ground: pick("#ffffff", "#0f141a"),
            panel: pick("#f4f5f8", "#171e27"),
            ink: pick("#161b22", "#e9eef4"),
            muted: pick("#57606a", "#9aa7b4"),
            line: pick("#d5dae1", "#2c3743"),
            accent: pick("#5b3fd6", "#a594ff"),
            danger: pick("#c4162a", "#ff6b73"),
            success: pick("#15803d", "#4cc974"),
            terms: TERMS.iter().map(term).collect(),
        }
    }

    /// Iterates over the colours that differ between light and dark, with their names.
    pub fn themed(&mut self) -> impl Iterator<Item = (String, &mut String)> {
        let named = [
            ("ground", &mut self.ground),
            ("panel", &mut self.panel),
            ("ink", &mut self.ink),
            ("muted", &mut self.muted),
            ("line", &mut self.line),
            ("accent", &mut self.accent),
            ("danger", &mut self.danger),
            ("success", &mut self.success),
        ];
        let edges = (1..)
            .zip(&mut self.terms)
            .map(|(number, term)| (format!("edge{number}"), &mut term.edge));
        named
            .into_iter()
            .map(|(name, colour)| (name.into(), colour))
            .chain(edges)
    }

    /// Returns a term's colours, which repeat in higher terms.
    pub fn term(&self, term: u64) -> &TermColours {
        &self.terms[usize::try_from(term.saturating_sub(1)).unwrap_or(0) % self.terms.len()]
    }
}
