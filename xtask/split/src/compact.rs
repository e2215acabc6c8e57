//! Makes the main bundle smaller without changing what it does.

use std::collections::BTreeSet;
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{CodeSection, ElementSection, FunctionSection, ImportSection, Module};
use wasmparser::{
    CodeSectionReader, ConstExpr, CustomSectionReader, Element, ElementItems, FunctionSectionReader,
    ImportSectionReader, Operator, Parser,
};

use crate::Result;
use crate::function::Functions;
use crate::imports::Names;
use crate::layout::Layout;

/// The module without its names, without the padding that the linker leaves in numbers, and with its functions in a new [`Layout`].
/// These `imports` get new names.
pub fn compact(program: &[u8], imports: Names) -> Result<Module> {
    let layout = Layout::new(Functions::read(program)?, roots(program)?);
    let mut module = Module::new();
    Writer { imports, layout }.parse_core_module(&mut module, Parser::new(0), program)?;
    Ok(module)
}

type Reencoded<T> = std::result::Result<T, Error>;

/// The functions that a module names outside its code.
fn roots(program: &[u8]) -> Result<BTreeSet<u32>> {
    let mut roots = Roots(BTreeSet::new());
    roots.parse_core_module(&mut Module::new(), Parser::new(0), program)?;
    Ok(roots.0)
}

struct Roots(BTreeSet<u32>);

impl Reencode for Roots {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Reencoded<u32> {
        self.0.insert(function);
        Ok(function)
    }

    fn parse_code_section(&mut self, _: &mut CodeSection, _: CodeSectionReader) -> Reencoded<()> {
        Ok(())
    }

    fn parse_custom_section(&mut self, _: &mut Module, _: CustomSectionReader) -> Reencoded<()> {
        Ok(())
    }
}

struct Writer {
    imports: Names,
    layout: Layout,
}

impl Reencode for Writer {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Reencoded<u32> {
        Ok(self.layout.index(function))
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
        types: &mut FunctionSection,
        _: FunctionSectionReader,
    ) -> Reencoded<()> {
        *types = self.layout.types();
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, _: CodeSectionReader) -> Reencoded<()> {
        *code = self.layout.code();
        Ok(())
    }

    fn parse_element(&mut self, elements: &mut ElementSection, element: Element) -> Reencoded<()> {
        if is_placeholder(&element) { Ok(()) } else { utils::parse_element(self, elements, element) }
    }

    fn parse_custom_section(&mut self, _: &mut Module, _: CustomSectionReader) -> Reencoded<()> {
        Ok(())
    }
}

/// Whether a segment has only nulls, which have kept wasm-bindgen out of the slots of a part. A table begins with nulls anyway, and
/// Rust's code names no segment by its index.
fn is_placeholder(element: &Element) -> bool {
    let ElementItems::Expressions(_, items) = element.items.clone() else { return false };
    let is_null =
        |item: ConstExpr| matches!(item.get_operators_reader().read(), Ok(Operator::RefNull { .. }));
    items.into_iter().all(|item| item.is_ok_and(is_null))
}
