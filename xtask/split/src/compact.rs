//! Makes a module smaller without changing what it does.

use std::convert::Infallible;
use std::fmt::Write;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, ImportSection, Module};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, FunctionSectionReader, ImportSectionReader, KnownCustom, Name,
    Parser, Payload, TypeRef,
};

use crate::Result;
use crate::imports::Names;

/// The module without its names, without the padding that the linker leaves in numbers, and with its functions sorted by their
/// type and code. Similar ones are then neighbors, and compress better. These `imports` get new names.
pub fn compact(program: &[u8], imports: Names) -> Result<Module> {
    let bodies = bodies(program)?;
    let mut order: Vec<usize> = (0..bodies.len()).collect();
    let imported = bodies.iter().filter(|body| body.is_empty()).count();
    let types = types(program)?;
    order[imported..].sort_by_key(|index| (types[index - imported], bodies[*index]));
    let mut indexes = vec![0; order.len()];
    for (new, old) in (0..).zip(&order) {
        indexes[*old] = new;
    }
    let mut sorter =
        Sorter { imports, indexes, order: order[imported..].iter().map(|index| index - imported).collect() };
    let mut module = Module::new();
    sorter.parse_core_module(&mut module, Parser::new(0), program)?;
    Ok(module)
}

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

/// The type of each function that isn't imported.
fn types(program: &[u8]) -> Result<Vec<u32>> {
    for payload in Parser::new(0).parse_all(program) {
        if let Payload::FunctionSection(types) = payload? {
            return Ok(types.into_iter().collect::<wasmparser::Result<_>>()?);
        }
    }
    Ok(Vec::new())
}

struct Sorter {
    imports: Names,
    /// The new index of each function.
    indexes: Vec<u32>,
    /// The old positions in the code section, in their new order.
    order: Vec<usize>,
}

type Reencoded<T> = std::result::Result<T, Error>;

impl Reencode for Sorter {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Reencoded<u32> {
        Ok(self.indexes[function as usize])
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader,
    ) -> Reencoded<()> {
        for import in section.into_imports() {
            let import = import?;
            let kind = self.entity_type(import.ty)?;
            imports.import(
                import.module,
                self.imports.get(import.name).map_or(import.name, String::as_str),
                kind,
            );
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader,
    ) -> Reencoded<()> {
        let types: Vec<u32> = section.into_iter().collect::<wasmparser::Result<_>>()?;
        self.order.iter().for_each(|old| _ = functions.function(types[*old]));
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, section: CodeSectionReader) -> Reencoded<()> {
        let bodies: Vec<_> = section.into_iter().collect::<wasmparser::Result<_>>()?;
        self.order.clone().into_iter().try_for_each(|old| self.parse_function_body(code, bodies[old].clone()))
    }

    fn parse_custom_section(&mut self, _: &mut Module, _: CustomSectionReader) -> Reencoded<()> {
        Ok(())
    }
}
