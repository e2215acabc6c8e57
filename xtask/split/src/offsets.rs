//! Moves a small constant that is added to an address into the offset of the load or store, which is shorter.
//!
//! The compiler can't always do that, because the addition wraps around and an offset doesn't. That only makes a difference for an
//! address below [`UNUSED_BYTES`]. Rust puts the stack first in memory, so a program only gets there when its stack overflows.

use wasmparser::{MemArg, Operator};

/// The program doesn't use this many bytes at the start of its memory. `wasm-opt --low-memory-unused` assumes the same.
const UNUSED_BYTES: u64 = 1024;

/// The operators of a function, without the additions that an offset can replace.
pub fn fold(operators: Vec<Operator<'_>>) -> Vec<Operator<'_>> {
    let mut folded = Vec::with_capacity(operators.len());
    for mut operator in operators {
        if let Some(access) = as_load(&mut operator) {
            fold_into(access, 0, &mut folded);
        } else if let Some(access) = as_store(&mut operator)
            && let Some(value_length) = length_of_simple_value(&mut folded)
        {
            fold_into(access, value_length, &mut folded);
        }
        folded.push(operator);
    }
    folded
}

/// Removes the addition that ends an address. After the address, `earlier` has `value_length` operators for the value to store.
fn fold_into(access: &mut MemArg, value_length: usize, earlier: &mut Vec<Operator>) {
    let end = earlier.len() - value_length;
    if let [.., Operator::I32Const { value }, Operator::I32Add] = earlier[..end]
        && let Ok(added) = u64::try_from(value)
        && access.offset + added < UNUSED_BYTES
    {
        access.offset += added;
        earlier.drain(end - 2..end);
    }
}

/// How many of the last operators produce a value, if that is a constant, a local or a load from a local's address.
fn length_of_simple_value(operators: &mut [Operator]) -> Option<usize> {
    match operators {
        [.., Operator::LocalGet { .. } | Operator::I32Const { .. } | Operator::I64Const { .. }] => Some(1),
        [.., Operator::LocalGet { .. }, last] => as_load(last).map(|_| 2),
        _ => None,
    }
}

fn as_load<'a>(operator: &'a mut Operator) -> Option<&'a mut MemArg> {
    use Operator::{I32Load, I32Load8U, I32Load16U, I64Load};
    match operator {
        I32Load { memarg } | I64Load { memarg } | I32Load8U { memarg } | I32Load16U { memarg } => {
            Some(memarg)
        }
        _ => None,
    }
}

fn as_store<'a>(operator: &'a mut Operator) -> Option<&'a mut MemArg> {
    use Operator::{I32Store, I32Store8, I32Store16, I64Store};
    match operator {
        I32Store { memarg } | I64Store { memarg } | I32Store8 { memarg } | I32Store16 { memarg } => {
            Some(memarg)
        }
        _ => None,
    }
}
