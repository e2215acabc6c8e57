//! Which functions a module keeps, and in what order.

use std::collections::{BTreeMap, HashMap};

use wasm_encoder::{CodeSection, FunctionSection};

use crate::function::{Function, Functions};
use crate::order;

/// Each function that a module needs, only once, in an order that compresses well.
pub struct Layout {
    /// See [`fold`].
    originals: Vec<u32>,
    /// The new index of each original that is needed.
    indexes: BTreeMap<u32, u32>,
    /// The defined functions, in their new order.
    functions: Vec<Function>,
}

impl Layout {
    /// `roots` are the functions that the module names outside its code, such as in its exports and its table.
    pub fn new(mut functions: Functions, roots: impl IntoIterator<Item = u32>) -> Layout {
        let originals = fold(&mut functions);
        let roots = roots.into_iter().map(|root| originals[root as usize]).collect();
        let mut needed = Vec::from_iter(reachable(roots, &functions));
        needed.sort_by_key(|(_, function)| *function);
        let bodies: Vec<Vec<u8>> =
            needed.iter().map(|(_, function)| function.encode(|index| index)).collect();
        let indexes = (0..functions.imported).map(|index| (index, index)).collect();
        let mut layout = Layout { originals, indexes, functions: Vec::new() };
        for (new, position) in (functions.imported..).zip(order::by_similarity(&bodies)) {
            let (old, function) = needed[position];
            layout.indexes.insert(old, new);
            layout.functions.push(function.clone());
        }
        layout
    }

    /// The new index of a function.
    pub fn index(&self, old: u32) -> u32 {
        self.indexes[&self.originals[old as usize]]
    }

    /// The types of the functions.
    pub fn types(&self) -> FunctionSection {
        let mut types = FunctionSection::new();
        for function in &self.functions {
            types.function(function.ty);
        }
        types
    }

    /// The bodies of the functions.
    pub fn code(&self) -> CodeSection {
        let mut code = CodeSection::new();
        for function in &self.functions {
            code.raw(&function.encode(|old| self.index(old)));
        }
        code
    }
}

/// Lets all functions call the first of several equal ones, and returns that *original* for each index. Each keeps its slot in the
/// table, so pointers to functions stay different.
fn fold(functions: &mut Functions) -> Vec<u32> {
    loop {
        let mut first = HashMap::new();
        let defined = (functions.imported..).zip(&functions.defined);
        let of_defined = defined.map(|(index, function)| *first.entry(function).or_insert(index));
        let originals: Vec<u32> = (0..functions.imported).chain(of_defined).collect();
        // That can make their callers equal.
        let mut has_changed = false;
        for reference in functions.defined.iter_mut().flat_map(|function| &mut function.references) {
            let original = originals[reference.target as usize];
            has_changed |= original != reference.target;
            reference.target = original;
        }
        if !has_changed {
            return originals;
        }
    }
}

/// The defined functions that these can call, with themselves, by their indexes.
fn reachable(mut waiting: Vec<u32>, functions: &Functions) -> BTreeMap<u32, &Function> {
    let mut reached = BTreeMap::new();
    while let Some(index) = waiting.pop() {
        if let Some(function) = functions.get(index)
            && reached.insert(index, function).is_none()
        {
            waiting.extend(function.references.iter().map(|reference| reference.target));
        }
    }
    reached
}
