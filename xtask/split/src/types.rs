//! The splitter gives each module the function types of the whole program. A module needs only some of them.

use std::collections::BTreeSet;
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{Module, TypeSection};
use wasmparser::{Parser, TypeSectionReader};

use crate::Result;

/// The module with only the types that it uses.
pub fn without_unused_types(module: &[u8]) -> Result<Vec<u8>> {
    let mut used = UsedTypes(BTreeSet::new());
    used.parse_core_module(&mut Module::new(), Parser::new(0), module)?;
    let mut smaller = Module::new();
    KeptTypes(Vec::from_iter(used.0)).parse_core_module(&mut smaller, Parser::new(0), module)?;
    Ok(smaller.finish())
}

/// Collects the indexes of the types that a module names.
struct UsedTypes(BTreeSet<u32>);

impl Reencode for UsedTypes {
    type Error = Infallible;

    fn type_index(&mut self, index: u32) -> std::result::Result<u32, Error> {
        self.0.insert(index);
        Ok(index)
    }
}

/// The old indexes of the types that stay, in ascending order.
struct KeptTypes(Vec<u32>);

impl Reencode for KeptTypes {
    type Error = Infallible;

    fn type_index(&mut self, old: u32) -> std::result::Result<u32, Error> {
        Ok(self.0.partition_point(|kept| *kept < old) as u32)
    }

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        section: TypeSectionReader<'_>,
    ) -> std::result::Result<(), Error> {
        for (index, ty) in (0..).zip(section.into_iter_err_on_gc_types()) {
            if self.0.contains(&index) {
                types.ty().func_type(&self.func_type(ty?)?);
            }
        }
        Ok(())
    }
}
