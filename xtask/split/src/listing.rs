//! The functions of a module with their sizes, for `sizes.test.mjs` and `hooks.test.mjs` in `tests/page`.

use std::fmt::Write;

use wasmparser::{KnownCustom, Name, Parser, Payload, TypeRef};

use crate::Result;

/// A line for each function: its bytes, a tab, and its name.
pub fn listing(program: &[u8]) -> Result<String> {
    let (bodies, mut lines) = (bodies(program)?, String::new());
    for payload in Parser::new(0).parse_all(program) {
        let Payload::CustomSection(section) = payload? else { continue };
        let KnownCustom::Name(names) = section.as_known() else { continue };
        for names in names {
            let Name::Function(functions) = names? else { continue };
            for function in functions.into_iter().flatten() {
                writeln!(lines, "{}\t{}", bodies[function.index as usize].len(), function.name)?;
            }
        }
    }
    Ok(lines)
}

/// The code of each function. That of an imported one is empty.
fn bodies(program: &[u8]) -> Result<Vec<&[u8]>> {
    let mut bodies = Vec::new();
    for payload in Parser::new(0).parse_all(program) {
        match payload? {
            Payload::ImportSection(imports) => {
                let functions =
                    imports.into_imports().flatten().filter(|import| matches!(import.ty, TypeRef::Func(_)));
                bodies.extend(functions.map(|_| &[][..]));
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    Ok(bodies)
}
