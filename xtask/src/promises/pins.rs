//! Turns the declarations of an item into pins: lines of Rust that compile as long as the item stays compatible.

use std::collections::BTreeMap;

use super::html::{Declarations, Impl};
use super::rustdoc::Item;
use super::syntax::{self, before_where, bracketed, name, split, with_blanks, words};

/// The code for a kind of item that this module cannot pin.
const BY_HAND: &str = r#"compile_error!("write this pin by hand, and keep its comment");"#;

/// The items that the files of pins have in scope.
const IN_SCOPE: [&str; 20] = [
    "std::boxed::Box",
    "std::clone::Clone",
    "std::cmp::Eq",
    "std::cmp::Ord",
    "std::cmp::PartialEq",
    "std::cmp::PartialOrd",
    "std::convert::From",
    "std::default::Default",
    "std::fmt::Debug",
    "std::fmt::Display",
    "std::hash::Hash",
    "std::iter::Iterator",
    "std::marker::Copy",
    "std::marker::Send",
    "std::marker::Sync",
    "std::option::Option",
    "std::result::Result",
    "std::string::String",
    "std::vec::Vec",
    "wasm_bindgen::JsValue",
];

/// One line in a file of pins.
pub(super) struct Pin {
    /// The path of the module or type in whose block the line belongs.
    pub(super) owner: String,
    /// The names of the things that the line pins. They stay the same if a type in a declaration changes.
    pub(super) names: Vec<String>,
    pub(super) code: String,
}

/// Returns true for an owner and a name that need a pin.
type IsNew<'a> = &'a dyn Fn(&str, &str) -> bool;

/// Collects the new pins of one block.
struct Block<'a> {
    owner: &'a str,
    is_new: IsNew<'a>,
    pins: Vec<Pin>,
}

/// Returns the pins that an item still needs.
pub(super) fn of(item: &Item, is_new: IsNew) -> Vec<Pin> {
    let Item { kind, path, .. } = item;
    let (module, own_name) = path.rsplit_once("::").expect("an item is in a module");
    let mut in_module = Block::new(module, is_new);
    let mut in_type = Block::new(path, is_new);
    let code = match (kind.as_str(), &item.declarations) {
        (_, None) => format!("use {path} as _;"),
        ("struct" | "enum", Some(declarations)) => {
            in_type.pin_type(declarations);
            return in_type.pins;
        }
        ("type", Some(declarations)) => alias(path, &declarations.item),
        (_, Some(declarations)) => value(module, "", "", &declarations.item).1,
    };
    in_module.pin(format!("{kind} {own_name}"), &code);
    in_module.pins
}

impl<'a> Block<'a> {
    fn new(owner: &'a str, is_new: IsNew<'a>) -> Self {
        let pins = Vec::new();
        Self {
            owner,
            is_new,
            pins,
        }
    }

    fn pin(&mut self, name: String, code: &str) {
        if (self.is_new)(self.owner, &name) {
            self.push(vec![name], code);
        }
    }

    fn push(&mut self, names: Vec<String>, code: &str) {
        let (owner, code) = (self.owner.to_owned(), self.shorten(code));
        self.pins.push(Pin { owner, names, code });
    }

    /// Writes paths as the block sees them. A type's block imports the type, and the file imports all modules.
    fn shorten(&self, code: &str) -> String {
        if code.starts_with("use ") {
            return code.to_owned();
        }
        let (module, own_name) = self.owner.rsplit_once("::").unwrap_or_default();
        let is_type = own_name.starts_with(char::is_uppercase);
        syntax::replace(code, |word| {
            let rest = word.strip_prefix(self.owner);
            if is_type && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with("::")) {
                Some(&word[module.len() + "::".len()..])
            } else if IN_SCOPE.contains(&word) {
                word.rsplit("::").next()
            } else {
                word.strip_prefix("raftarium::")
            }
        })
    }

    fn pin_type(&mut self, declarations: &Declarations) {
        self.pin("path".into(), &format!("use {};", self.owner));
        self.pin_traits(&declarations.traits);
        self.pin_shape(&declarations.item);
        for Impl { header, members } in &declarations.inherent {
            let (generics, subject) = bracketed(&header["impl".len()..], '<');
            for member in members {
                let (name, code) = value(self.owner, generics, subject, member);
                self.pin(name, &code);
            }
        }
    }

    /// Pins the traits by returning the type as an `impl Trait`. Traits with the same conditions share a line.
    fn pin_traits(&mut self, impls: &[Impl]) {
        let mut lines: BTreeMap<_, (Vec<String>, Vec<String>)> = BTreeMap::new();
        for Impl { header, members } in impls {
            let (generics, rest) = bracketed(&header["impl".len()..], '<');
            let (rest, clause) = before_where(rest);
            let (bound, subject) = rest.split_once(" for ").expect("it implements a trait");
            let (generics, bound) = match (generics, bound) {
                ("'de", "serde::de::Deserialize<'de>") => ("", "serde::de::DeserializeOwned"),
                other => other,
            };
            let is_own = words(subject).contains(&self.owner);
            // An implementation for another type of ours is pinned in that type's block.
            if !is_promised(bound) || !is_own && subject.contains("raftarium::") {
                continue;
            }
            let name = if is_own && subject.starts_with(self.owner) {
                self.shorten(bound)
            } else {
                self.shorten(&format!("{bound} for {subject}"))
            };
            let is_hidden = generics.is_empty() && with_blanks(rest) != rest;
            if !is_hidden && (self.is_new)(self.owner, &name) {
                let explicit = with_lifetime(bound);
                let generics = angled(&[if explicit == bound { "" } else { "'this" }, generics]);
                let (names, bounds) = lines.entry((generics, subject, clause)).or_default();
                names.push(name);
                bounds.push(with_associated_types(&explicit, members));
            }
        }
        for ((generics, subject, clause), (names, bounds)) in lines {
            let bounds = bounds.join(" + ");
            let signature = format!("fn pin{generics}(it: {subject}) -> impl {bounds}{clause}");
            self.push(names, &format!("{{ {signature} {{ it }} }}"));
        }
    }

    /// Pins the fields of a struct, or the variants of an enum.
    fn pin_shape(&mut self, declaration: &str) {
        let (attributes, rest) = declaration.split_once("pub ").expect("it is public");
        let (kind, rest) = name(rest);
        let (generics, body) = bracketed(name(rest).1, '<');
        if !split(generics, ',').iter().all(|it| it.starts_with('\'')) {
            return self.pin("fields".into(), BY_HAND);
        }
        let subject = all_static(&format!("{}{}", self.owner, angled(&[generics])));
        let body = all_static(body);
        let is_open = attributes.contains("non_exhaustive");
        if kind == "struct" {
            return self.pin_fields(&subject, None, &body, is_open);
        }
        let variants = bracketed(&body, '{').0;
        let shown = variants.trim_end_matches("// some variants omitted");
        let mut patterns = Vec::new();
        for variant in split(shown, ',') {
            let is_open = variant.starts_with("#[non_exhaustive]");
            let (variant, body) = name(variant.trim_start_matches("#[non_exhaustive] "));
            self.pin_fields(&subject, Some(variant), body, is_open);
            patterns.push(format!("{}::{variant} {{ .. }}", self.owner));
        }
        if !is_open && shown == variants {
            let patterns = patterns.join(" | ");
            let code = format!("let _ = |it: {subject}| match it {{ {patterns} => {{}} }};");
            self.pin("all variants".into(), &code);
        }
    }

    /// Pins the fields of a struct or a variant. If users can construct it, so does the pin.
    fn pin_fields(&mut self, subject: &str, variant: Option<&str>, body: &str, is_open: bool) {
        let is_tuple = body.starts_with('(');
        let inside = bracketed(body, if is_tuple { '(' } else { '{' }).0;
        let shown = inside.trim_end_matches("/* private fields */");
        let fields = split(shown, ',').into_iter().enumerate();
        let fields = fields.map(|(number, field)| {
            let field = field.trim_start_matches("pub ");
            match field.split_once(": ") {
                Some((name, of_type)) if !is_tuple => (name.to_owned(), of_type),
                _ => (number.to_string(), field),
            }
        });
        let (hidden, fields): (Vec<_>, Vec<_>) = fields.partition(|(_, of_type)| *of_type == "_");
        let (path, label) = match variant {
            Some(variant) => (format!("{}::{variant}", self.owner), variant),
            None => (self.owner.to_owned(), "fields"),
        };
        if !is_open && shown == inside && hidden.is_empty() {
            return self.pin(label.into(), &constructor(&path, body, &fields));
        }
        if variant.is_some() {
            let code = format!("let _ = |it: {subject}| matches!(it, {path} {{ .. }});");
            self.pin(format!("{label} {{ .. }}"), &code);
        }
        for (field, of_type) in fields {
            let check = format!("let _: &{} =", with_blanks(of_type));
            let (name, body) = if variant.is_some() {
                let pattern = format!("{path} {{ {field}: it, .. }}");
                let body = format!("if let {pattern} = &it {{ {check} it; }}");
                (format!("{label}.{field}"), body)
            } else {
                (format!(".{field}"), format!("{{ {check} &it.{field}; }}"))
            };
            self.pin(name, &format!("let _ = |it: {subject}| {body};"));
        }
    }
}

/// Returns the code that constructs a struct or a variant from all its fields.
fn constructor(path: &str, body: &str, fields: &[(String, &str)]) -> String {
    let prefix = if body.starts_with('(') { "_" } else { "" };
    let (mut names, mut parameters) = (Vec::new(), Vec::new());
    for (name, of_type) in fields {
        names.push(format!("{prefix}{name}"));
        parameters.push(format!("{prefix}{name}: {}", with_blanks(of_type)));
    }
    let (names, parameters) = (names.join(", "), parameters.join(", "));
    match body.chars().next() {
        Some('(') => format!("let _ = |{parameters}| {path}({names});"),
        Some('{') => format!("let _ = |{parameters}| {path} {{ {names} }};"),
        _ => format!("let _ = {path};"),
    }
}

/// Returns the code that pins a type alias.
fn alias(path: &str, declaration: &str) -> String {
    let (_, rest) = declaration.split_once("pub type ").expect("it is an alias");
    let (generics, rest) = bracketed(name(rest).1, '<');
    let (generics, target) = (angled(&[generics]), rest.trim_matches(['=', ' ', ';']));
    format!("{{ fn pin{generics}(it: {path}{generics}) -> {target} {{ it }} }}")
}

/// Returns the name and the code of the pin for a function or a constant in `owner`. For a member of a type,
/// `generics` and `subject` come from the header of its `impl` block.
fn value(owner: &str, generics: &str, subject: &str, declaration: &str) -> (String, String) {
    let declaration = syntax::replace(declaration, |word| (word == "Self").then_some(subject));
    let (_, rest) = declaration.split_once("pub ").unwrap_or_default();
    if let Some(rest) = rest.strip_prefix("fn ").or(rest.strip_prefix("const fn ")) {
        let (name, signature) = name(rest);
        let code = function(&format!("{owner}::{name}"), generics, subject, signature);
        (format!("fn {name}"), code)
    } else if let Some(rest) = rest.strip_prefix("const ").or(rest.strip_prefix("static ")) {
        let (name, rest) = name(rest);
        let of_type = with_blanks(split(rest, '=')[0].trim_matches([':', ' ', ';']));
        let code = format!("let _: {of_type} = {owner}::{name};");
        (format!("constant {name}"), code)
    } else {
        let start = rest.split(['(', '<', '{']).next().unwrap_or_default();
        (start.trim().to_owned(), BY_HAND.into())
    }
}

/// Returns the code that pins a function. `signature` is the text after the function's name.
fn function(path: &str, impl_generics: &str, subject: &str, signature: &str) -> String {
    let (own_generics, rest) = bracketed(signature, '<');
    let (parameters, rest) = bracketed(rest, '(');
    let (result, clause) = before_where(rest);
    let (parameters, mut result) = (split(parameters, ','), result.to_owned());
    let types = parameters.iter().map(|it| match it.split_once(": ") {
        Some((_, of_type)) => of_type.to_owned(),
        None => it.replace("self", subject),
    });
    let mut types: Vec<String> = types.collect();

    // A method's result borrows from `self`. Without `self`, that needs a name if there are other lifetimes.
    let mut lifetime = "";
    let borrows_self = matches!(parameters.first(), Some(&("&self" | "&mut self")));
    if borrows_self && types.concat().matches(['&', '\'']).count() > 1 {
        let named = with_lifetime(&result);
        if named != result {
            (lifetime, result, types[0]) = ("'this", named, types[0].replacen('&', "&'this ", 1));
        }
    }
    if !result.is_empty() {
        result.insert(0, ' ');
    }

    let is_generic = subject.contains('<') || !own_generics.is_empty();
    if !is_generic && !words(signature).contains(&"impl") {
        let binder = if lifetime.is_empty() {
            ""
        } else {
            "for<'this> "
        };
        let pointer = with_blanks(&format!("{binder}fn({}){result}", types.join(", ")));
        return format!("let _: {pointer} = {path};");
    }
    // A generic function has no pointer, so call it from a function with the same signature.
    let generics = angled(&[lifetime, impl_generics, own_generics]);
    let names: Vec<String> = (0..types.len()).map(|it| format!("_{it}")).collect();
    let parameters = names.iter().zip(&types);
    let parameters: Vec<String> = parameters.map(|(a, b)| format!("{a}: {b}")).collect();
    let (parameters, names) = (parameters.join(", "), names.join(", "));
    format!("{{ fn pin{generics}({parameters}){result}{clause} {{ {path}({names}) }} }}")
}

/// True for the traits that users can rely on: the stable ones of the standard library, and serde's.
fn is_promised(bound: &str) -> bool {
    match bound.strip_prefix("std::marker::") {
        Some(marker) => ["Copy", "Send", "Sync"].contains(&marker),
        None if bound.starts_with("std::panic::") => false,
        None => bound.starts_with("std::") || bound.starts_with("serde::"),
    }
}

/// Adds the associated types among an implementation's members to its trait, as in `Iterator<Item = u8>`.
fn with_associated_types(bound: &str, members: &[String]) -> String {
    let (path, arguments) = bound.split_at(bound.find('<').unwrap_or(bound.len()));
    let mut arguments = vec![bracketed(arguments, '<').0];
    let types = members.iter().filter_map(|it| it.strip_prefix("type "));
    // Leave out the types that the test cannot name.
    arguments.extend(types.filter(|it| with_blanks(it) == *it));
    format!("{path}{}", angled(&arguments))
}

/// Gives the name `'this` to the elided lifetimes in some code, except in the type of a function pointer.
fn with_lifetime(code: &str) -> String {
    let (code, pointer) = code.split_at(code.find("fn(").unwrap_or(code.len()));
    let code = code.replace('&', "&'this ").replace("&'this '", "&'");
    code.replace("'_", "'this") + pointer
}

fn all_static(code: &str) -> String {
    syntax::replace(code, |word| word.starts_with('\'').then_some("'static"))
}

/// Joins lists of generic parameters or arguments between angle brackets, with the lifetimes first.
fn angled(lists: &[&str]) -> String {
    let mut all: Vec<&str> = lists.iter().flat_map(|list| split(list, ',')).collect();
    all.sort_by_key(|it| !it.starts_with('\''));
    if all.is_empty() {
        String::new()
    } else {
        format!("<{}>", all.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the lines for the type `raftarium::kv::Thing`, if the names in `pinned` have pins already.
    fn lines(item: &str, members: &[&str], pinned: &[&str]) -> Vec<String> {
        let inherent = vec![Impl {
            header: "impl raftarium::kv::Thing".into(),
            members: members.iter().map(ToString::to_string).collect(),
        }];
        let item = Item {
            kind: "struct".into(),
            path: "raftarium::kv::Thing".into(),
            declarations: Some(Declarations {
                item: item.into(),
                inherent,
                traits: Vec::new(),
            }),
        };
        let pins = of(&item, &|_, name| name != "path" && !pinned.contains(&name));
        pins.into_iter().map(|pin| pin.code).collect()
    }

    #[test]
    fn only_a_struct_that_users_can_construct_is_frozen() {
        let closed = "pub struct Thing { pub size: u8, }";
        assert_eq!(
            lines(closed, &[], &[]),
            ["let _ = |size: u8| Thing { size };"]
        );
        for open in [
            "#[non_exhaustive] pub struct Thing { pub size: u8, }",
            "pub struct Thing { pub size: u8, /* private fields */ }",
        ] {
            let field = "let _ = |it: Thing| { let _: &u8 = &it.size; };";
            assert_eq!(lines(open, &[], &[]), [field]);
        }
    }

    #[test]
    fn a_method_that_has_a_pin_gets_no_second_one_whatever_its_signature() {
        let item = "pub struct Thing { /* private fields */ }";
        let members = [
            "pub fn old(&self) -> u64",
            "pub fn get(&self, key: &str) -> &str",
        ];
        assert_eq!(
            lines(item, &members, &["fn old"]),
            ["let _: for<'this> fn(&'this Thing, &str) -> &'this str = Thing::get;"]
        );
    }

    #[test]
    fn a_declaration_that_cannot_be_pinned_asks_for_a_pin_by_hand() {
        assert_eq!(lines("pub struct Thing<T>(pub T);", &[], &[]), [BY_HAND]);
    }
}
