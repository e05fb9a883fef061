//! The form in which the page gets a [`Text`].

use serde::ser::{Serialize, SerializeStruct, Serializer};
#[cfg(target_family = "wasm")]
use wasm_bindgen::prelude::wasm_bindgen;

use crate::Text;

#[cfg(target_family = "wasm")]
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** Text as keys and arguments, for Raftarium's own page. Its form and its keys may change. */
export type Text =
    | string
    | { key: string; english: string; values: [string, Text][] }
    | { join: "and" | "or" | "items" | "phrases" | "clauses" | "sentences"; items: Text[] }
    | { capital: Text };
"#;

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Plain(text) => serializer.serialize_str(text),
            Self::Sentence(template, values) => {
                let mut fields = serializer.serialize_struct("Text", 3)?;
                fields.serialize_field("key", template.key())?;
                // The page then needs no second copy of the core's English.
                fields.serialize_field("english", template.english(values))?;
                let named: Vec<_> = template.names().zip(values).collect();
                fields.serialize_field("values", &named)?;
                fields.end()
            }
            Self::List(join, items) => {
                let mut fields = serializer.serialize_struct("Text", 2)?;
                fields.serialize_field("join", join)?;
                fields.serialize_field("items", items)?;
                fields.end()
            }
            Self::Capital(text) => {
                let mut fields = serializer.serialize_struct("Text", 1)?;
                fields.serialize_field("capital", text)?;
                fields.end()
            }
        }
    }
}
