//! Renumbers the locals of a function, so that the same code has the same bytes in more functions.

use std::cmp::Reverse;
use std::iter;

use wasm_encoder::ValType;
use wasmparser::{FunctionBody, Operator};

use crate::Result;

/// The index of the frame pointer, if the parameters leave room for it. Of those that were measured, it compresses best.
const FRAME_POINTER: usize = 11;
/// The lowest index for a local that isn't an `i32`. A higher one saves a little more, but an unoptimized call clears each local.
const FIRST_WIDE: usize = 16;

/// The locals of a function, in their new order.
pub struct Locals {
    /// The types of those that aren't parameters.
    types: Vec<ValType>,
    /// The new index of each parameter and local.
    indexes: Vec<u32>,
}

impl Locals {
    /// The frame pointer gets a fixed index, and the other locals follow by how often they are used: first downwards from it to the
    /// parameters, and then upwards. Unused locals fill the gaps.
    pub fn renumber(parameters: usize, body: &FunctionBody, operators: &[Operator]) -> Result<Locals> {
        let mut old_types = Vec::new();
        for group in body.get_locals_reader()? {
            let (count, ty) = group?;
            old_types.extend(iter::repeat_n(ValType::try_from(ty)?, count as usize));
        }
        let type_of = |local: &usize| old_types[local - parameters];
        let count = parameters + old_types.len();
        let uses = uses(count, operators);
        let frame = frame_pointer(operators).filter(|local| *local >= parameters);
        let mut others: Vec<usize> = (parameters..count).filter(|local| Some(*local) != frame).collect();
        others.sort_by_key(|local| (type_of(local), Reverse(uses[*local])));
        let (narrow, wide): (Vec<usize>, Vec<usize>) =
            others.into_iter().partition(|local| type_of(local) == ValType::I32);

        // The old index of each new local after the parameters.
        let mut slots: Vec<Option<usize>> = narrow.into_iter().map(Some).collect();
        let below_frame = FRAME_POINTER.saturating_sub(parameters);
        if !old_types.is_empty() {
            slots.resize(slots.len().max(below_frame), None);
            slots[..below_frame].reverse();
        }
        if frame.is_some() {
            slots.insert(below_frame, frame);
        }
        if !wide.is_empty() {
            slots.resize(slots.len().max(FIRST_WIDE.saturating_sub(parameters)), None);
            slots.extend(wide.into_iter().map(Some));
        }

        let mut indexes: Vec<u32> = (0..count as u32).collect();
        for (new, slot) in (parameters as u32..).zip(&slots) {
            if let Some(old) = slot {
                indexes[*old] = new;
            }
        }
        Ok(Locals {
            types: slots.iter().map(|slot| slot.as_ref().map_or(ValType::I32, type_of)).collect(),
            indexes,
        })
    }

    /// The new index of a local.
    pub fn index(&self, old: u32) -> u32 {
        self.indexes[old as usize]
    }

    /// The bytes with which the function's body begins.
    pub fn declarations(&self) -> Vec<u8> {
        wasm_encoder::Function::new_with_locals_types(self.types.iter().copied()).into_raw_body()
    }
}

/// How often the code names each of so many locals.
fn uses(count: usize, operators: &[Operator]) -> Vec<u32> {
    use Operator::{LocalGet, LocalSet, LocalTee};
    let mut uses = vec![0; count];
    for operator in operators {
        if let LocalGet { local_index } | LocalSet { local_index } | LocalTee { local_index } = operator {
            uses[*local_index as usize] += 1;
        }
    }
    uses
}

/// The local that points to the function's frame on the stack in memory, if it makes one.
fn frame_pointer(operators: &[Operator]) -> Option<usize> {
    use Operator::{GlobalGet, I32Const, I32Sub, LocalSet, LocalTee};
    match operators {
        [
            GlobalGet { .. },
            I32Const { .. },
            I32Sub,
            LocalTee { local_index } | LocalSet { local_index },
            ..,
        ] => Some(*local_index as usize),
        _ => None,
    }
}
