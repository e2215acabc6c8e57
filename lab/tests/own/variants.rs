//! Merges variants of a Raft in Rust into one program, whose argument chooses among them.
//!
//! Most of the compile time goes into what is generic over the struct. So variants that differ only inside their functions share
//! a module, in which each function matches on the argument.

use std::collections::BTreeMap;

const MODULES: &str = "mod process;\nmod raft;\n";
const BODY: &str = "⟦body⟧";

/// The text of `main.rs`. With the argument `3`, it behaves as `variants[3]`.
pub(super) fn merged(variants: &[String]) -> String {
    let mut groups = BTreeMap::<String, Vec<(usize, Vec<String>)>>::new();
    for (number, text) in variants.iter().enumerate() {
        let (outline, bodies) = split(text);
        groups.entry(outline).or_default().push((number, bodies));
    }
    let (mut modules, mut calls) = (String::new(), String::new());
    for (outline, members) in groups {
        let (first, usual) = &members[0];
        let mut text =
            outline.replace(MODULES, "use crate::{process, raft};\n").replace("fn main", "pub fn main");
        for (at, usual) in usual.iter().enumerate() {
            let others = members.iter().filter(|(_, bodies)| bodies[at] != *usual);
            let arms: String =
                others.map(|(number, bodies)| format!("{number} => {{\n{}}}\n", bodies[at])).collect();
            text =
                text.replacen(BODY, &format!("match *crate::CHOSEN {{\n{arms}_ => {{\n{usual}}}\n}}\n"), 1);
        }
        modules += &format!("mod variant_{first} {{\n{text}}}\n");
        calls.extend(members.iter().map(|(number, _)| format!("{number} => variant_{first}::main(),\n")));
    }
    format!(
        "#![allow(warnings)]
        {MODULES}
        use std::sync::LazyLock;
        static CHOSEN: LazyLock<usize> = LazyLock::new(|| std::env::args().nth(1).unwrap().parse().unwrap());
        {modules}
        fn main() {{ match *CHOSEN {{ {calls} _ => unreachable!() }} }}"
    )
}

/// A formatted file with [`BODY`] in each function, and the bodies.
fn split(text: &str) -> (String, Vec<String>) {
    let (mut outline, mut bodies, mut closing) = (String::new(), Vec::new(), None);
    let mut lines = text.split_inclusive('\n');
    while let Some(line) = lines.next() {
        outline += line;
        if let Some((indent, _)) = line.split_once("fn ") {
            closing = Some(format!("{indent}}}\n"));
        }
        if line.ends_with("{\n")
            && let Some(closing) = closing.take()
        {
            bodies.push(lines.by_ref().take_while(|line| *line != closing).collect());
            outline.extend([BODY, &closing]);
        }
    }
    (outline, bodies)
}
