//! The modules of the parts, and how they are merged. One module compresses better than many, and is linked sooner.

use std::ops::Range;

use wasm_encoder::{DataSection, ElementSection, Elements, Module, RawSection, SectionId};
use wasmparser::{
    ConstExpr, DataKind, ElementItems, ElementKind, KnownCustom, Name, Operator, Parser, Payload, TypeRef,
};

use crate::Result;
use crate::function::Functions;
use crate::layout::Layout;

/// What a module of the splitter consists of.
pub struct Chunk<'a> {
    /// The section with its types, which are those of the whole program.
    types: &'a [u8],
    /// The section with its imports: the table, the memory, and the globals that it uses.
    imports: &'a [u8],
    has_globals: bool,
    functions: Functions,
    /// The indexes of the functions that it puts into the table.
    slots: Vec<Segment<Vec<u32>>>,
    /// The bytes that it puts into the memory.
    data: Vec<Segment<&'a [u8]>>,
}

/// What a module writes at a place when it is linked.
struct Segment<T> {
    at: i32,
    content: T,
}

impl<'a> Chunk<'a> {
    /// Reads a module of a part. It has nothing else that merging could lose, or this fails.
    pub fn read(module: &'a [u8]) -> Result<Chunk<'a>> {
        let functions = Functions::read(module)?;
        if functions.imported > 0 {
            return Err("a part imports functions".into());
        }
        let mut chunk = Chunk {
            types: &[],
            imports: &[],
            has_globals: false,
            functions,
            slots: Vec::new(),
            data: data_of(module)?,
        };
        chunk.data.retain(|segment| !segment.content.is_empty());
        let bytes = |range: Range<u64>| &module[range.start as usize..range.end as usize];
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => chunk.types = bytes(section.range()),
                Payload::ImportSection(section) => {
                    chunk.imports = bytes(section.range());
                    chunk.has_globals = section
                        .into_imports()
                        .flatten()
                        .any(|import| matches!(import.ty, TypeRef::Global(_)));
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        let element = element?;
                        let (ElementKind::Active { offset_expr, .. }, ElementItems::Functions(indexes)) =
                            (element.kind, element.items)
                        else {
                            return Err("a part has an unknown kind of element".into());
                        };
                        let content = indexes.into_iter().collect::<wasmparser::Result<_>>()?;
                        chunk.slots.push(Segment { at: value_of(&offset_expr)?, content });
                    }
                }
                Payload::GlobalSection(_) | Payload::StartSection { .. } => {
                    return Err("a part has globals or a start function".into());
                }
                _ => {}
            }
        }
        Ok(chunk)
    }

    /// Whether it can be merged into another one. It is then linked again with each part that has it, which would reset a variable, so
    /// all its data must be among the `constants`.
    pub fn fits_into(&self, other: &Chunk, constants: &Range<i32>) -> bool {
        let is_constant =
            |segment: &Segment<&[u8]>| constants.start <= segment.at && segment.end() <= constants.end;
        let finds_its_globals = !self.has_globals || self.imports == other.imports;
        self.types == other.types && finds_its_globals && self.data.iter().all(is_constant)
    }
}

/// One compact module for these chunks, which fit into the first.
pub fn merge(chunks: &[&Chunk]) -> Module {
    let mut functions = Functions { imported: 0, defined: Vec::new() };
    let mut slots = Vec::new();
    let mut data = DataSection::new();
    for chunk in chunks {
        let first = functions.defined.len() as u32;
        for mut function in chunk.functions.defined.iter().cloned() {
            function.references.iter_mut().for_each(|reference| reference.target += first);
            functions.defined.push(function);
        }
        for Segment { at, content } in &chunk.slots {
            slots.push(Segment {
                at: *at,
                content: Vec::from_iter(content.iter().map(|index| first + index)),
            });
        }
        for Segment { at, content } in &chunk.data {
            data.active(0, &wasm_encoder::ConstExpr::i32_const(*at), content.iter().copied());
        }
    }
    let layout = Layout::new(functions, slots.iter().flat_map(|segment| segment.content.iter().copied()));
    let mut elements = ElementSection::new();
    for Segment { at, content } in slots {
        let indexes = content.into_iter().map(|old| layout.index(old)).collect();
        elements.active(None, &wasm_encoder::ConstExpr::i32_const(at), Elements::Functions(indexes));
    }
    let mut module = Module::new();
    module.section(&RawSection { id: SectionId::Type.into(), data: chunks[0].types });
    module.section(&RawSection { id: SectionId::Import.into(), data: chunks[0].imports });
    module.section(&layout.types()).section(&elements).section(&layout.code()).section(&data);
    module
}

impl Segment<&[u8]> {
    fn end(&self) -> i32 {
        self.at + self.content.len() as i32
    }
}

/// The addresses of the data that the whole program never changes.
pub fn constants(program: &[u8]) -> Result<Range<i32>> {
    for payload in Parser::new(0).parse_all(program) {
        let Payload::CustomSection(section) = payload? else { continue };
        let KnownCustom::Name(names) = section.as_known() else { continue };
        for names in names {
            if let Name::Data(segments) = names?
                && let Some(named) = segments.into_iter().flatten().find(|segment| segment.name == ".rodata")
            {
                let segment = &data_of(program)?[named.index as usize];
                return Ok(segment.at..segment.end());
            }
        }
    }
    Err("the program has no segment `.rodata`; don't strip its names".into())
}

fn data_of(module: &[u8]) -> Result<Vec<Segment<&[u8]>>> {
    let mut segments = Vec::new();
    for payload in Parser::new(0).parse_all(module) {
        let Payload::DataSection(section) = payload? else { continue };
        for data in section {
            let data = data?;
            let DataKind::Active { offset_expr, .. } = data.kind else {
                return Err("a segment has no address".into());
            };
            segments.push(Segment { at: value_of(&offset_expr)?, content: data.data });
        }
    }
    Ok(segments)
}

fn value_of(offset: &ConstExpr) -> Result<i32> {
    match offset.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value),
        other => Err(format!("a segment has the offset {other:?}").into()),
    }
}
