//! The options that `story --svg` and `figure --svg` share.

use std::io::{self, Write};

use clap::Args;
use raftarium::story::{PictureOptions, attributes};
use raftarium::text::translation::Language;

#[derive(Args)]
pub(super) struct Appearance {
    /// The picture's colours [default: light].
    #[arg(long, value_parser = ["light", "dark"], requires = "svg", conflicts_with_all = ["json", "link"])]
    theme: Option<String>,
    /// The picture's language, such as zh-Hans [default: en].
    #[arg(long, value_name = "CODE", value_parser = Language::parse, requires = "svg", conflicts_with_all = ["json", "link"])]
    lang: Option<Language>,
}

impl Appearance {
    /// Combines the options in the text's first line with the flags, which win.
    pub(super) fn options(
        &self,
        text: &str,
        flags: &[(&str, &Option<String>)],
    ) -> io::Result<(PictureOptions, Language)> {
        let (mut options, mut written) = (PictureOptions::default(), Language::default());
        let flags = flags.iter().copied().chain([("theme", &self.theme)]);
        let flags = flags.filter_map(|(name, value)| Some((name, value.clone()?)));
        for (name, value) in attributes(text).into_iter().chain(flags) {
            let outcome = match name {
                "lang" => Language::parse(&value).map(|language| written = language),
                _ => options.set(name, &value).map_err(String::from),
            };
            // The line is also a comment, which never makes a text wrong.
            if let Err(advice) = outcome {
                writeln!(
                    io::stderr(),
                    "warning: {name}={value:?} in the first line is ignored: {advice}"
                )?;
            }
        }
        let language = self.lang.unwrap_or(written);
        options.language = language.code.into();
        Ok((options, language))
    }
}

/// Returns the parser of a flag that has the same values as the option of this name.
pub(super) fn checked(name: &'static str) -> impl Fn(&str) -> Result<String, &'static str> + Clone {
    move |value| {
        PictureOptions::default()
            .set(name, value)
            .map(|()| value.to_owned())
    }
}
