//! The options that `story --out` and `figure --out` share.

use std::io::{self, Write};

use clap::Args;
use raftarium_figures::story::{Layout, PictureOptions, StoryView, attributes};
use raftarium_figures::translation::Language;

#[derive(Args)]
pub(super) struct Appearance {
    /// The picture's colours [default: light].
    #[arg(long, value_parser = ["light", "dark"], requires = "svg", conflicts_with_all = ["json", "link"])]
    theme: Option<String>,
    /// The picture's language, such as zh-Hans [default: en].
    #[arg(long, value_name = "CODE", value_parser = Language::parse, requires = "svg", conflicts_with_all = ["json", "link"])]
    lang: Option<Language>,
}

/// The options of a picture, from its flags and its first line.
#[derive(Default)]
pub(super) struct Choices {
    pub(super) picture: PictureOptions,
    pub(super) language: Language,
    pub(super) layout: Layout,
    pub(super) print_view: Option<StoryView>,
    /// False if `picture.width` is only the default.
    pub(super) has_width: bool,
}

impl Choices {
    /// Sets an option, or says which values it takes.
    fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "lang" => self.language = Language::parse(value)?,
            "layout" => self.layout = value.parse()?,
            "print" => self.print_view = Some(value.parse()?),
            _ => self.picture.set(name, value)?,
        }
        self.has_width |= name == "width";
        Ok(())
    }
}

impl Appearance {
    /// Combines the options in the text's first line with the flags, which win.
    pub(super) fn choices(
        &self,
        text: &str,
        flags: &[(&str, &Option<String>)],
    ) -> io::Result<Choices> {
        let mut choices = Choices::default();
        let flags = flags.iter().copied().chain([("theme", &self.theme)]);
        let flags = flags.filter_map(|(name, value)| Some((name, value.clone()?)));
        let written: Vec<_> = attributes(text).into_iter().chain(flags).collect();
        for (name, value) in &written {
            // The line is also a comment, which never makes a text wrong.
            if let Err(advice) = choices.set(name, value) {
                writeln!(
                    io::stderr(),
                    "warning: {name}={value:?} in the first line is ignored: {advice}"
                )?;
            }
        }
        choices.picture.default_to_plain_logs(text, &written);
        choices.language = self.lang.unwrap_or(choices.language);
        choices.picture.language = choices.language.code.into();
        Ok(choices)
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
