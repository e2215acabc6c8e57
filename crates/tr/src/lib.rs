//! The macro `tr!`. Use it through the crate `language`, which also has its tests.

use proc_macro::{Delimiter, Group, Ident, Punct, Spacing, TokenStream, TokenTree};

/// The character for the first hole of a template, as in `language::fill` and `xtask/language/catalog.mjs`.
const FIRST_HOLE: u8 = 0x10;

/// Like `format!`, but in the installed language. A hole is `{name}` or `{}`, without a format.
///
/// `tr!("{s} stores {}", range)` becomes `language::fill("\x10 stores \x11", &[&s, &(range)])`. The names of the holes are
/// for translators, and aren't downloaded.
#[proc_macro]
pub fn tr(input: TokenStream) -> TokenStream {
    expand(input).unwrap_or_else(|problem| code(&format!("compile_error!({problem:?})")))
}

fn expand(input: TokenStream) -> Result<TokenStream, &'static str> {
    let tokens: Vec<TokenTree> = input.into_iter().collect();
    let mut parts = tokens.split(|token| matches!(token, TokenTree::Punct(sign) if sign.as_char() == ','));
    let Some([TokenTree::Literal(literal)]) = parts.next() else {
        return Err("`tr!` begins with a string literal");
    };
    let mut arguments = parts.filter(|part| !part.is_empty());
    let source = literal.to_string();
    let (mut template, mut names, mut holes) = (String::new(), Vec::new(), TokenStream::new());
    let mut rest = source.as_str();
    while let Some((before, after)) = rest.split_once('{') {
        let (name, after) = after.split_once('}').ok_or("a hole has no `}`")?;
        rest = after;
        if before.ends_with("\\u") {
            template += &format!("{before}{{{name}}}");
            continue;
        }
        if !name.chars().all(|c| c.is_ascii_alphabetic() || c == '_') {
            return Err("a hole is `{name}` or `{}`: format the value first");
        }
        let known = names.iter().position(|known| *known == name && !name.is_empty());
        template += &format!("{before}\\x{:x}", usize::from(FIRST_HOLE) + known.unwrap_or(names.len()));
        if known.is_none() {
            let value: TokenStream = match name {
                "" => arguments.next().ok_or("a hole has no argument")?.iter().cloned().collect(),
                // With the literal's span, the name means what it means where the text stands.
                name => TokenTree::from(Ident::new(name, literal.span())).into(),
            };
            let value = Group::new(Delimiter::Parenthesis, value);
            holes.extend([sign('&'), value.into(), sign(',')]);
            names.push(name);
        }
    }
    if arguments.next().is_some() {
        return Err("an argument has no hole");
    }
    let mut call = code(&format!("{template}{rest}, &"));
    call.extend([TokenTree::from(Group::new(Delimiter::Bracket, holes))]);
    let mut all = code("::language::fill");
    all.extend([TokenTree::from(Group::new(Delimiter::Parenthesis, call))]);
    Ok(all)
}

fn sign(character: char) -> TokenTree {
    Punct::new(character, Spacing::Alone).into()
}

fn code(text: &str) -> TokenStream {
    text.parse().expect("it is made of a valid literal")
}
