//! Reads the declarations of a Go file, and edits it. Comments and formatting make no difference.

use std::ops::Range;

use super::{is_of_name, tokens};

/// A Go file with its tokens.
pub(crate) struct Code<'a> {
    text: &'a str,
    places: Vec<Range<usize>>,
    words: Vec<&'a str>,
}

/// The declaration of a function, by the indices of its tokens.
struct Function<'a> {
    start: usize,
    name: usize,
    /// The brace that opens the body.
    body: usize,
    /// The name of the receiver, which is empty if there is none, and those of the parameters.
    variables: Vec<&'a str>,
}

impl Function<'_> {
    fn fill(&self, template: &str) -> String {
        let variables = self.variables.iter().enumerate();
        variables.fold(template.into(), |text, (number, name)| {
            text.replace(&format!("${number}"), name)
        })
    }
}

impl<'a> Code<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        let places: Vec<_> = tokens(text).collect();
        let words = places.iter().map(|place| &text[place.clone()]).collect();
        Self {
            text,
            places,
            words,
        }
    }

    pub(crate) fn package(&self) -> &'a str {
        self.words.get(1).copied().unwrap_or_default()
    }

    /// Returns the paths of the imported packages.
    pub(crate) fn imports(&self) -> Vec<&'a str> {
        let is_head = |word: &&&str| !matches!(**word, "const" | "func" | "type" | "var");
        let head = self.words.iter().take_while(is_head);
        head.filter_map(|word| word.strip_prefix(['"', '`'])?.strip_suffix(['"', '`']))
            .collect()
    }

    /// Returns the names of the functions and methods.
    pub(crate) fn functions(&self) -> Vec<&'a str> {
        let name = |index: usize| match self.words[index..] {
            ["func", "(", ref rest @ ..] => {
                rest.iter().skip_while(|word| **word != ")").nth(1).copied()
            }
            ["func", name, ..] => Some(name),
            _ => None,
        };
        self.statements(0).into_iter().filter_map(name).collect()
    }

    /// Returns the name and the line of each package variable.
    pub(crate) fn variables(&self) -> Vec<(&'a str, usize)> {
        let lists = |index: usize| match self.words[index..] {
            ["var", "(", ..] => self.statements(index + 2),
            ["var", _, ..] => vec![index + 1],
            _ => Vec::new(),
        };
        let next_name =
            |index: &usize| matches!(self.words[*index..], [_, ",", _, ..]).then_some(index + 2);
        let line = |index: usize| self.text[..self.places[index].end].lines().count();
        self.statements(0)
            .into_iter()
            .flat_map(lists)
            .flat_map(|first| std::iter::successors(Some(first), next_name))
            .filter(|index| self.words[*index] != "_")
            .map(|index| (self.words[index], line(index)))
            .collect()
    }

    /// Replaces each occurrence of the tokens of `old`, and keeps the line numbers. Returns `None` if there is none.
    pub(crate) fn replace(&self, old: &str, new: &str) -> Option<String> {
        let old = Code::new(old).words;
        let (mut edited, mut copied) = (String::new(), 0);
        for (index, words) in self.words.windows(old.len()).enumerate() {
            let (start, end) = (
                self.places[index].start,
                self.places[index + old.len() - 1].end,
            );
            // After a dot, the same name means a field.
            if words == old && start >= copied && !self.words[..index].ends_with(&["."]) {
                edited.push_str(&self.text[copied..start]);
                edited.extend(self.text[start..end].matches('\n'));
                edited.push_str(new);
                copied = end;
            }
        }
        (copied > 0).then(|| edited + &self.text[copied..])
    }

    /// True if the file has the tokens of `code`.
    pub(crate) fn contains(&self, code: &str) -> bool {
        let wanted = Code::new(code).words;
        self.words
            .windows(wanted.len())
            .any(|words| words == wanted)
    }

    /// Inserts statements at the start of a method of the type `receiver`, or of a function if that is empty. In
    /// them, `$0` is the receiver and `$1` the first parameter. Returns `None` if the file has no such function.
    pub(crate) fn prepend(&self, receiver: &str, name: &str, statements: &str) -> Option<String> {
        let function = self.function(receiver, name)?;
        let (before, after) = self.text.split_at(self.places[function.body].end);
        Some([before, &function.fill(statements), after].concat())
    }

    /// Gives a function a new body, in which `$call` calls the old one. The rest is as for [`Self::prepend`].
    pub(crate) fn wrap(&self, receiver: &str, name: &str, body: &str) -> Option<String> {
        let function = self.function(receiver, name)?;
        let (before, after) = self.text.split_at(self.places[function.name].start);
        let signature =
            &self.text[self.places[function.start].start..self.places[function.body].end];
        let owner = if receiver.is_empty() { "" } else { "$0." };
        let call = format!(
            "{owner}_wrapped{name}({})",
            function.variables[1..].join(", ")
        );
        let body = function.fill(&body.replace("$call", &call));
        Some(format!("{before}_wrapped{after}\n{signature} {body} }}\n"))
    }

    /// Replaces each statement such as `a.b.method()` with `template`, in which `$0` is `a.b` and `$call` the statement.
    pub(crate) fn surround(&self, method: &str, template: &str) -> String {
        let (mut edited, mut copied) = (String::new(), 0);
        for (last, words) in self.words.windows(6).enumerate() {
            if words[1..5] != [".", method, "(", ")"] {
                continue;
            }
            let mut first = last;
            while matches!(self.words[..first], [.., _, "."]) {
                first -= 2;
            }
            let begins =
                matches!(self.words[..first], [.., "{" | ":"]) || self.follows_semicolon(first);
            let ends = matches!(words[5], ";" | "}") || self.follows_semicolon(last + 5);
            if begins && ends && self.words[first].starts_with(is_of_name) {
                let (start, end) = (self.places[first].start, self.places[last + 4].end);
                let filled = template.replace("$0", &self.words[first..=last].concat());
                edited.push_str(&self.text[copied..start]);
                edited.push_str(&filled.replace("$call", &self.text[start..end]));
                copied = end;
            }
        }
        edited + &self.text[copied..]
    }

    fn function(&self, receiver: &str, wanted: &str) -> Option<Function<'a>> {
        let (start, name, variable) = self.statements(0).into_iter().find_map(|start| {
            let (owner, name, variable) = match self.words[start..] {
                ["func", "(", variable, "*", owner, ")", _, "(", ..] => {
                    (owner, start + 6, variable)
                }
                ["func", _, "(", ..] => ("", start + 1, ""),
                _ => return None,
            };
            (owner == receiver && self.words[name] == wanted).then_some((start, name, variable))
        })?;
        let (mut variables, mut depth, mut is_in_results) = (vec![variable], 0, false);
        for index in name + 1..self.words.len() {
            match (self.words[index - 1], self.words[index]) {
                (before, "{") if depth == 0 && !matches!(before, "interface" | "struct") => {
                    return Some(Function {
                        start,
                        name,
                        body: index,
                        variables,
                    });
                }
                (_, "(" | "[" | "{") => depth += 1,
                (_, ")" | "]" | "}") => {
                    depth -= 1;
                    is_in_results |= depth == 0;
                }
                ("(" | ",", parameter) if depth == 1 && !is_in_results => variables.push(parameter),
                _ => {}
            }
        }
        None
    }

    /// Returns the first token of each statement, from the token `first` to the bracket that closes its block.
    fn statements(&self, first: usize) -> Vec<usize> {
        let (mut starts, mut depth) = (Vec::new(), 0);
        for (index, word) in self.words.iter().enumerate().skip(first) {
            match *word {
                ")" | "]" | "}" if depth == 0 => break,
                ")" | "]" | "}" => depth -= 1,
                "(" | "[" | "{" => depth += 1,
                _ if depth == 0 && (index == first || self.follows_semicolon(index)) => {
                    starts.push(index);
                }
                _ => {}
            }
        }
        starts
    }

    /// True if a semicolon precedes a token, or Go would insert one.
    fn follows_semicolon(&self, index: usize) -> bool {
        let can_end = match self.words[..index] {
            [.., ";"] => return true,
            [.., number, "."] => number.starts_with(|first: char| first.is_ascii_digit()),
            [] | [.., "chan"] => false,
            [.., word] => word.ends_with(|last| is_of_name(last) || ")]}\"'`".contains(last)),
        };
        can_end && self.text[self.places[index - 1].end..self.places[index].start].contains('\n')
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_declarations_of_the_package_are_found() {
        let text = "package p; import (x \"a/b\"; `c`)\r\n\
            var a, _, é = f(x, y), 1, \"d\" // var no\n\
            var (\n b struct { no, never int }\n c,\n d = 1 +\n no, 2.\n e = no.\n never; f chan int\n)\n\
            var ()\nvar g = func(int) No { var no int }\n\
            func (t *T) Method() {\n var no int\n}\nfunc plain() {}\n";
        let code = Code::new(text);
        assert_eq!((code.package(), code.imports()), ("p", vec!["a/b", "c"]));
        assert_eq!(code.functions(), ["Method", "plain"]);
        let (names, lines): (String, Vec<_>) = code.variables().into_iter().unzip();
        assert_eq!(
            (&*names, lines),
            ("aébcdefg", vec![2, 2, 4, 5, 6, 8, 9, 12])
        );
        for (end, _) in text.char_indices() {
            let cut = Code::new(&text[..end]);
            assert!(cut.variables().len() <= 8 && cut.functions().len() <= 2);
        }
    }

    #[test]
    fn a_wrapper_has_the_signature_and_the_names_of_its_function() {
        let signature = "F(a, b int,\n c func(x, y int), // d\n) (e interface{}, f int) {";
        let text = format!("func F() {{}}\nfunc (t *T) {signature} old }}");
        let code = Code::new(&text);
        let expected = format!(
            "func F() {{}}\nfunc (t *T) _wrapped{signature} old }}\nfunc (t *T) {signature} c; t._wrappedF(a, b, c) }}\n"
        );
        assert_eq!(code.wrap("T", "F", "$3; $call"), Some(expected));
        assert!(
            code.prepend("", "F", "new;")
                .unwrap()
                .starts_with("func F() {new;}")
        );
        assert_eq!(code.wrap("U", "F", ""), None);
    }

    #[test]
    fn only_a_whole_statement_with_a_plain_receiver_is_surrounded() {
        let others = "defer a.M()\nx = a.M()\na[0].b.M()\nf().M()\nif x; a.M() {}\ng(\na.M(),\n)";
        let text = format!("{{ a.b.M(); c.M()\n{others} }}");
        assert_eq!(
            Code::new(&text).surround("M", "$call; f($0)"),
            format!("{{ a.b.M(); f(a.b); c.M(); f(c)\n{others} }}")
        );
    }

    #[test]
    fn a_replacement_ignores_formatting_comments_and_fields() {
        let code = Code::new("a . b(\n); x.a.b(); aa.b() // a.b()\n");
        let expected = "\nc(); x.a.b(); aa.b() // a.b()\n";
        assert_eq!(code.replace("a.b()", "c()").as_deref(), Some(expected));
        assert_eq!(code.replace("a.c()", ""), None);
    }
}
