//! The choices that an author makes in a block's first line, or with the attributes of a tag.

use crate::story::{ATTRIBUTE_FLAGS, PictureOptions};

#[derive(Default)]
pub(super) struct Options {
    pub(super) picture: PictureOptions,
    pub(super) width: Option<i32>,
    pub(super) theme: Option<String>,
    pub(super) language: Option<String>,
    pub(super) id: Option<String>,
    /// The step that a page shows first.
    pub(super) step: Option<usize>,
    flags: Vec<String>,
}

impl Options {
    /// Sets an option, or says which values it takes. A tag's other attributes, such as `class`, are ignored.
    pub(super) fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        match name {
            "range" | "view" => self.picture.set(name, value)?,
            "width" => {
                self.picture.set(name, value)?;
                self.width = Some(self.picture.width);
            }
            "theme" => {
                self.picture.set(name, value)?;
                self.theme = Some(value.into());
            }
            "lang" => self.language = Some(value.into()),
            "id" => self.id = Some(value.into()),
            "step" => self.step = Some(value.parse().map_err(|_| "write the number of a step")?),
            _ if ATTRIBUTE_FLAGS.contains(&name) => self.flags.push(name.into()),
            _ => {}
        }
        Ok(())
    }

    pub(super) fn has(&self, flag: &str) -> bool {
        self.flags.iter().any(|own| own == flag)
    }

    /// True if the reader gets the answers without being asked first.
    pub(super) fn shows_answers(&self) -> bool {
        self.has("answers") && !self.has("quiz")
    }

    pub(super) fn reveal_answers(&mut self) {
        self.flags.retain(|flag| flag != "quiz");
        self.flags.push("answers".into());
    }

    pub(super) fn at_width(&self, width: i32, language: &str) -> PictureOptions {
        PictureOptions {
            width,
            answers: self.shows_answers(),
            language: language.into(),
            ..self.picture.clone()
        }
    }
}
