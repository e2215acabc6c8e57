//! The functions of a module, in a form that compresses well and can be compared and renumbered.

use std::convert::Infallible;

use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{Encode, Instruction, MemArg};
use wasmparser::{FunctionBody, Operator, Parser, Payload, TypeRef};

use crate::Result;
use crate::locals::Locals;
use crate::offsets;

/// A function that a module defines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Function {
    /// The index of its type.
    pub ty: u32,
    /// Its locals and instructions, without the indexes of functions.
    code: Vec<u8>,
    /// The functions that it names, in the order of its code.
    pub references: Vec<Reference>,
}

/// A place in the code that names a function.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reference {
    at: usize,
    /// The index of that function.
    pub target: u32,
}

/// The functions of a module. The imported ones have the first indexes.
pub struct Functions {
    pub imported: u32,
    pub defined: Vec<Function>,
}

/// A function as the module has it.
struct Parsed<'a> {
    ty: u32,
    parameters: usize,
    body: FunctionBody<'a>,
    operators: Vec<Operator<'a>>,
}

impl Functions {
    /// Reads them from a module.
    pub fn read(module: &[u8]) -> Result<Functions> {
        let mut imported = 0;
        let mut signatures = Vec::new();
        let mut types: Vec<u32> = Vec::new();
        let mut parsed = Vec::new();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => {
                    signatures = section.into_iter_err_on_gc_types().collect::<wasmparser::Result<_>>()?;
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(section) => {
                    types = section.into_iter().collect::<wasmparser::Result<_>>()?
                }
                Payload::CodeSectionEntry(body) => {
                    let ty = types[parsed.len()];
                    let operators =
                        body.get_operators_reader()?.into_iter().collect::<wasmparser::Result<_>>()?;
                    parsed.push(Parsed {
                        ty,
                        parameters: signatures[ty as usize].params().len(),
                        body,
                        operators: offsets::fold(operators),
                    });
                }
                _ => {}
            }
        }
        let shims: Vec<_> = (0..imported).map(|_| None).chain(parsed.iter().map(Parsed::shim)).collect();
        let defined = parsed.iter().map(|function| function.rewrite(&shims)).collect::<Result<_>>()?;
        Ok(Functions { imported, defined })
    }

    /// The function with this index, unless it is imported.
    pub fn get(&self, index: u32) -> Option<&Function> {
        self.defined.get(index.checked_sub(self.imported)? as usize)
    }
}

impl Function {
    /// Its body, with the index that `index_of` gives each function.
    pub fn encode(&self, index_of: impl Fn(u32) -> u32) -> Vec<u8> {
        let mut body = Vec::new();
        let mut copied = 0;
        for Reference { at, target } in &self.references {
            body.extend(&self.code[copied..*at]);
            index_of(*target).encode(&mut body);
            copied = *at;
        }
        body.extend(&self.code[copied..]);
        body
    }

    /// Adds an instruction that was given the function 0, and leaves a gap for `target` in its place.
    fn refer(&mut self, instruction: &Instruction, target: u32) {
        instruction.encode(&mut self.code);
        self.code.pop();
        self.references.push(Reference { at: self.code.len(), target });
    }
}

impl Parsed<'_> {
    /// A module reaches a function of another one through a *shim*, which passes its parameters to a slot of the table. If this is one,
    /// the instructions that replace a call of it. Unlike the shim's index, they are the same in all chunks.
    fn shim(&self) -> Option<[Instruction<'static>; 2]> {
        let (arguments, call) = self.operators.split_at_checked(self.parameters)?;
        let [Operator::I32Const { value }, Operator::CallIndirect { type_index, table_index }, Operator::End] =
            *call
        else {
            return None;
        };
        let passes_all = (0..)
            .zip(arguments)
            .all(|(local_index, argument)| *argument == Operator::LocalGet { local_index });
        passes_all
            .then_some([Instruction::I32Const(value), Instruction::CallIndirect { type_index, table_index }])
    }

    fn rewrite(&self, shims: &[Option<[Instruction; 2]>]) -> Result<Function> {
        let locals = Locals::renumber(self.parameters, &self.body, &self.operators)?;
        let mut function = Function { ty: self.ty, code: locals.declarations(), references: Vec::new() };
        for operator in &self.operators {
            let code = &mut function.code;
            match *operator {
                Operator::LocalGet { local_index } => {
                    Instruction::LocalGet(locals.index(local_index)).encode(code)
                }
                Operator::LocalSet { local_index } => {
                    Instruction::LocalSet(locals.index(local_index)).encode(code)
                }
                Operator::LocalTee { local_index } => {
                    Instruction::LocalTee(locals.index(local_index)).encode(code)
                }
                Operator::Call { function_index } => match &shims[function_index as usize] {
                    Some(call) => call.iter().for_each(|instruction| instruction.encode(code)),
                    None => function.refer(&Instruction::Call(0), function_index),
                },
                Operator::ReturnCall { function_index } => {
                    function.refer(&Instruction::ReturnCall(0), function_index)
                }
                Operator::RefFunc { function_index } => {
                    function.refer(&Instruction::RefFunc(0), function_index)
                }
                _ => WithoutAlignment.instruction(operator.clone())?.encode(code),
            }
        }
        Ok(function)
    }
}

/// The alignment of a load or a store is only a hint, and one value for all compresses best. Atomics need theirs, but we have no threads.
struct WithoutAlignment;

impl Reencode for WithoutAlignment {
    type Error = Infallible;

    fn mem_arg(&mut self, access: wasmparser::MemArg) -> std::result::Result<MemArg, reencode::Error> {
        Ok(MemArg { offset: access.offset, align: 0, memory_index: access.memory })
    }
}
