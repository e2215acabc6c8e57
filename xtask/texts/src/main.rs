//! Prints the texts in Rust files that are marked for translation, for `xtask/language/extract.mjs`.
//!
//! Standard input names the files, one in each line, because Windows limits the length of a command.
//! Each printed line has a file, a tab, the marker, a tab, and the text with `\n` for a line break. Tests are left out.

use std::{fs, io};

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use quote::ToTokens;
use syn::{Item, Lit};

/// The functions and macros that mark texts, as xgettext's keywords do, each with the positions of those arguments.
const MARKERS: [(&str, &[usize]); 7] = [
    ("tr", &[0]),
    ("translated", &[0]),
    ("translatable", &[0]),
    ("button", &[1, 2]),
    ("help", &[0]),
    ("word", &[0, 3]),
    ("asked", &[1]),
];

fn main() -> Result<(), String> {
    for file in io::stdin().lines() {
        let file = file.map_err(|error| format!("can't read the list of files: {error}"))?;
        let source = fs::read_to_string(&file).map_err(|error| format!("can't read {file}: {error}"))?;
        let items = syn::parse_file(&source).map_err(|error| format!("can't parse {file}: {error}"))?.items;
        let mut print =
            |marker: &str, text: String| println!("{file}\t{marker}\t{}", text.replace('\n', "\\n"));
        items
            .iter()
            .filter(|item| !is_test(item))
            .for_each(|item| find(item.to_token_stream(), None, &mut print));
    }
    Ok(())
}

fn is_test(item: &Item) -> bool {
    let Item::Mod(module) = item else { return false };
    let mut conditions = module.attrs.iter().filter_map(|attribute| attribute.meta.require_list().ok());
    conditions.any(|list| list.path.is_ident("cfg") && list.tokens.to_string().contains("test"))
}

/// Reports the marked strings in some code. It takes tokens, because most texts are inside macros such as `html!`.
fn find(code: TokenStream, marker: Option<&str>, report: &mut impl FnMut(&str, String)) {
    let mut name = String::new();
    for token in code {
        match &token {
            TokenTree::Literal(literal) => {
                if let (Lit::Str(text), Some(marker)) = (Lit::new(literal.clone()), marker) {
                    report(marker, text.value());
                }
            }
            TokenTree::Group(group) => match MARKERS.iter().find(|(known, _)| *known == name) {
                Some((own, positions)) if group.delimiter() == Delimiter::Parenthesis => {
                    let tokens: Vec<TokenTree> = group.stream().into_iter().collect();
                    for (position, argument) in tokens
                        .split(|token| matches!(token, TokenTree::Punct(sign) if sign.as_char() == ','))
                        .enumerate()
                    {
                        find(
                            argument.iter().cloned().collect(),
                            positions.contains(&position).then_some(*own),
                            report,
                        );
                    }
                }
                // The arms of a `match` and the items of an array are marked, but not the arguments of a call.
                _ => find(
                    group.stream(),
                    marker.filter(|_| group.delimiter() != Delimiter::Parenthesis),
                    report,
                ),
            },
            TokenTree::Ident(_) | TokenTree::Punct(_) => {}
        }
        name = match token {
            TokenTree::Ident(ident) => ident.to_string(),
            TokenTree::Punct(sign) if sign.as_char() == '!' => name,
            _ => String::new(),
        };
    }
}
