//! The form in which the page gets a [`Text`]. `src/wasm/tables/lib.rs` declares it for TypeScript.

use serde::ser::{Serialize, SerializeStruct, Serializer};

use crate::Text;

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
