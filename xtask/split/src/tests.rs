//! A rewritten module does what the original does. Node.js runs both.

use std::io::Write;
use std::process::{Command, Stdio};

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, CustomSection, DataSection, ElementSection, Elements, EntityType,
    ExportKind, ExportSection, Function, FunctionSection, GlobalSection, GlobalType, ImportSection,
    InstructionSink, MemArg, MemoryType, Module, RefType, TableType, TypeSection, ValType,
};
use wasmparser::{Operator, Parser, Payload};

use crate::chunk::{Chunk, merge};
use crate::compact::compact;
use crate::function::Functions;
use crate::imports::{Names, rename, short_names};
use crate::order::by_similarity;
use crate::types::without_unused_types;

/// Instantiates each module in turn with one table and one memory. Then it calls the first slots of the table, and the export `main` of
/// the last module, with the argument 5.
const RUNNER: &str = r#"
const table = new WebAssembly.Table({ initial: 4, element: "anyfunc" });
const memory = new WebAssembly.Memory({ initial: 1 });
const env = new Proxy({ table, memory }, { get: (known, name) => known[name] ?? ((number) => number + 1000) });
const modules = require("fs").readFileSync(0, "utf8").split(" ").map((hex) => Buffer.from(hex, "hex"));
const { exports } = modules.map((bytes) => new WebAssembly.Instance(new WebAssembly.Module(bytes), { env })).at(-1);
const calls = [table.get(0), table.get(1), table.get(2), exports.main].filter(Boolean);
console.log(calls.map((call) => call(5)).join(" "));
"#;

/// A module for a test. All its functions take and return an `i32`.
#[derive(Default)]
struct Sample {
    /// The names of the imported functions, which have the first indexes.
    imports: Vec<&'static str>,
    functions: Vec<Function>,
    /// The slot of the table, and the function for it.
    slots: Vec<(i32, u32)>,
    data: Vec<(i32, Vec<u8>)>,
    main: Option<u32>,
    has_stack_pointer: bool,
    /// The parameters of further types, which have no result and the indexes from 1.
    other_types: Vec<ValType>,
}

impl Sample {
    fn bytes(&self) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([ValType::I32], [ValType::I32]);
        for parameter in &self.other_types {
            types.ty().function([*parameter], []);
        }
        let mut imports = ImportSection::new();
        let table = TableType {
            element_type: RefType::FUNCREF,
            table64: false,
            minimum: 4,
            maximum: None,
            shared: false,
        };
        let memory =
            MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
        imports.import("env", "table", table).import("env", "memory", memory);
        for name in &self.imports {
            imports.import("env", name, EntityType::Function(0));
        }
        let mut functions = FunctionSection::new();
        let mut code = CodeSection::new();
        for function in &self.functions {
            functions.function(0);
            code.function(function);
        }
        let mut exports = ExportSection::new();
        if let Some(main) = self.main {
            exports.export("main", ExportKind::Func, main);
        }
        let mut elements = ElementSection::new();
        for (slot, function) in &self.slots {
            elements.active(None, &ConstExpr::i32_const(*slot), Elements::Functions(vec![*function].into()));
        }
        let mut data = DataSection::new();
        for (address, bytes) in &self.data {
            data.active(0, &ConstExpr::i32_const(*address), bytes.clone());
        }

        let mut module = Module::new();
        module.section(&types).section(&imports).section(&functions);
        if self.has_stack_pointer {
            let mut globals = GlobalSection::new();
            let kind = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
            module.section(globals.global(kind, &ConstExpr::i32_const(1024)));
        }
        module.section(&exports).section(&elements).section(&code).section(&data);
        module.section(&CustomSection { name: "producers".into(), data: vec![0].into() });
        module.finish()
    }
}

fn function(locals: &[ValType], write: impl FnOnce(&mut InstructionSink)) -> Function {
    let mut function = Function::new_with_locals_types(locals.iter().copied());
    write(&mut function.instructions());
    function.instructions().end();
    function
}

fn adding(number: i32) -> Function {
    function(&[], |code| _ = code.local_get(0).i32_const(number).i32_add())
}

/// Calls a function, and doubles its result.
fn doubling(callee: u32) -> Function {
    function(&[], |code| _ = code.local_get(0).call(callee).i32_const(2).i32_mul())
}

/// The results of `RUNNER`.
fn run(modules: &[&[u8]]) -> String {
    let hex = |module: &&[u8]| module.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
    let mut node = Command::new("node");
    let mut node = node.args(["-e", RUNNER]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    node.stdin
        .take()
        .unwrap()
        .write_all(modules.iter().map(hex).collect::<Vec<_>>().join(" ").as_bytes())
        .unwrap();
    let output = node.wait_with_output().unwrap();
    assert!(output.status.success(), "the modules are valid, and don't trap");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Compacts a sample, checks the results before and after, and returns the new module.
#[track_caller]
fn compacted(sample: &Sample, expected: &str) -> Vec<u8> {
    let before = sample.bytes();
    let after = compact(&before, Names::new()).unwrap().finish();
    assert_eq!([run(&[&before]), run(&[&after])], [expected; 2]);
    after
}

fn count_functions(module: &[u8]) -> usize {
    Functions::read(module).unwrap().defined.len()
}

fn operators(module: &[u8]) -> Vec<Operator<'_>> {
    let bodies = Parser::new(0).parse_all(module).filter_map(|payload| match payload.unwrap() {
        Payload::CodeSectionEntry(body) => Some(body),
        _ => None,
    });
    bodies.flat_map(|body| body.get_operators_reader().unwrap()).map(Result::unwrap).collect()
}

#[test]
fn equal_functions_become_one_and_so_do_their_callers_and_each_slot_keeps_its_result() {
    let functions = vec![adding(1), adding(1), adding(2), doubling(0), doubling(1), doubling(2)];
    let sample = Sample { functions, slots: vec![(0, 3), (1, 4), (2, 5)], ..Sample::default() };
    assert_eq!(count_functions(&compacted(&sample, "12 12 14")), 4);
}

#[test]
fn a_function_that_nothing_reaches_is_dropped_and_imports_keep_their_indexes() {
    let functions = vec![adding(7), doubling(1), doubling(0)];
    let sample = Sample { imports: vec!["outside"], functions, main: Some(3), ..Sample::default() };
    assert_eq!(count_functions(&compacted(&sample, "2010")), 1);
}

#[test]
fn calls_stay_right_when_an_index_needs_two_bytes() {
    let link = |index: u32| {
        function(&[], |code| _ = code.local_get(0).call(index - 1).i32_const(index as i32).i32_add())
    };
    let functions = [adding(0)].into_iter().chain((1..200).map(link)).collect();
    let sum: u32 = 5 + (1..200).sum::<u32>();
    compacted(&Sample { functions, main: Some(199), ..Sample::default() }, &sum.to_string());
}

/// Gives each local another value, and returns a sum in which each has another weight.
fn weighing(types: &[ValType], frame: Option<u32>) -> (Function, i32) {
    let locals = || (1..).zip(types).filter(|(local, _)| Some(*local) != frame);
    let function = function(types, |code| {
        if let Some(frame) = frame {
            code.global_get(0).i32_const(16).i32_sub().local_set(frame);
        }
        for (local, ty) in locals() {
            // The order of the locals depends on how often each is used.
            for _ in 0..=local * 7 % 3 {
                code.i32_const(local as i32 + 10);
                if *ty == ValType::I64 {
                    code.i64_extend_i32_s();
                }
                code.local_set(local);
            }
        }
        code.local_get(0);
        for (local, ty) in locals() {
            code.local_get(local);
            if *ty == ValType::I64 {
                code.i32_wrap_i64();
            }
            code.i32_const(local as i32).i32_mul().i32_add();
        }
        if let Some(frame) = frame {
            code.local_get(frame).i32_add();
        }
    });
    let sum: u32 = locals().map(|(local, _)| (local + 10) * local).sum();
    (function, 5 + sum as i32 + frame.map_or(0, |_| 1024 - 16))
}

#[test]
fn renumbered_locals_keep_their_values_with_any_number_of_them_and_with_or_without_a_frame() {
    let mut functions = Vec::new();
    let mut total = 0;
    for count in 1..=24 {
        let types: Vec<ValType> =
            (0..count).map(|local| if local % 3 == 1 { ValType::I64 } else { ValType::I32 }).collect();
        for frame in [None, Some(1)] {
            let (function, result) = weighing(&types, frame);
            functions.push(function);
            total += result;
        }
    }
    let count = functions.len() as u32;
    functions.push(function(&[], |code| {
        code.i32_const(0);
        (0..count).for_each(|callee| _ = code.local_get(0).call(callee).i32_add());
    }));
    let sample = Sample { functions, main: Some(count), has_stack_pointer: true, ..Sample::default() };
    let module = compacted(&sample, &total.to_string());
    let operators = operators(&module);
    let frames = operators.windows(2).filter(|pair| pair[0] == Operator::I32Sub).map(|pair| &pair[1]);
    assert_eq!(frames.collect::<Vec<_>>(), [&Operator::LocalSet { local_index: 11 }; 24]);
}

#[test]
fn a_call_of_a_shim_goes_through_the_table_but_one_that_only_resembles_a_shim_stays() {
    let shim = function(&[], |code| _ = code.local_get(0).i32_const(0).call_indirect(0, 0));
    let with_other_argument = function(&[], |code| _ = code.i32_const(40).i32_const(0).call_indirect(0, 0));
    let functions = vec![adding(1), shim, with_other_argument, doubling(1), doubling(2)];
    let sample = Sample { functions, slots: vec![(0, 0), (1, 3), (2, 4)], ..Sample::default() };
    assert_eq!(count_functions(&compacted(&sample, "6 12 82")), 4);
}

#[test]
fn unused_types_are_dropped_and_a_type_that_only_an_instruction_names_stays() {
    let with_block = function(&[], |code| {
        code.i64_const(1).block(BlockType::FunctionType(2)).drop().end();
        code.local_get(0).i32_const(0).call_indirect(0, 0);
    });
    let before = Sample {
        functions: vec![adding(1), with_block],
        slots: vec![(0, 0), (1, 1)],
        other_types: vec![ValType::F32, ValType::I64, ValType::F64],
        ..Sample::default()
    }
    .bytes();
    let after = without_unused_types(&before).unwrap();
    assert_eq!([run(&[&before]), run(&[&after])], ["6 6"; 2]);
    let count = Parser::new(0).parse_all(&after).find_map(|payload| match payload.unwrap() {
        Payload::TypeSection(section) => Some(section.count()),
        _ => None,
    });
    assert_eq!(count, Some(2));
}

/// Returns the four bytes at an address.
fn loading(address: u64) -> Function {
    function(&[], |code| {
        _ = code.i32_const(0).i32_load(MemArg { offset: address, align: 2, memory_index: 0 })
    })
}

/// Copies the byte at the argument plus `added` plus `offset` to the address 2,000 more than that, and returns the copy.
fn copying(added: i32, offset: u64) -> Function {
    let at = |offset| MemArg { offset, align: 0, memory_index: 0 };
    function(&[], |code| {
        code.local_get(0).i32_const(added).i32_add();
        code.local_get(0).i32_const(added).i32_add().i32_load8_u(at(offset));
        code.i32_store8(at(offset + 2_000));
        code.local_get(0).i32_const(added).i32_add().i32_load8_u(at(offset + 2_000));
    })
}

#[test]
fn a_small_constant_moves_into_the_offset_but_not_one_whose_addition_may_wrap_around() {
    let additions = |module: &[u8]| operators(module).iter().filter(|it| **it == Operator::I32Add).count();
    for (added, offset, left) in [(3, 4, 2), (-5, 12, 3), (7, 1_017, 3)] {
        let data = vec![(5 + added + offset as i32, vec![42])];
        let sample =
            Sample { functions: vec![copying(added, offset)], main: Some(0), data, ..Sample::default() };
        assert_eq!(additions(&compacted(&sample, "42")), left, "{added} + {offset}");
    }

    let at = MemArg { offset: 0, align: 0, memory_index: 0 };
    let storing = function(&[], |code| {
        code.local_get(0).i32_const(8).i32_add().local_get(0).i32_load8_u(at).i32_store8(at);
        code.i32_const(13).i32_load8_u(at);
    });
    let sample =
        Sample { functions: vec![storing], main: Some(0), data: vec![(5, vec![42])], ..Sample::default() };
    assert_eq!(additions(&compacted(&sample, "42")), 0);
}

#[test]
fn a_load_keeps_its_offset_and_custom_sections_are_dropped() {
    let sample =
        Sample { functions: vec![loading(8)], data: vec![(8, vec![42])], main: Some(0), ..Sample::default() };
    let module = compacted(&sample, "42");
    let mut payloads = Parser::new(0).parse_all(&module);
    assert!(!payloads.any(|payload| matches!(payload, Ok(Payload::CustomSection(_)))));
}

/// A part with a function in this slot, which reads the part's own byte of data.
fn part(slot: i32, address: i32, value: u8) -> Vec<u8> {
    let functions = vec![loading(address as u64), doubling(0)];
    Sample { functions, slots: vec![(slot, 1)], data: vec![(address, vec![value])], ..Sample::default() }
        .bytes()
}

#[test]
fn merged_parts_fill_the_table_and_the_memory_as_they_do_alone() {
    let [one, other] = [part(0, 8, 3), part(1, 16, 4)];
    let merged = merge(&[&Chunk::read(&one).unwrap(), &Chunk::read(&other).unwrap()]).finish();
    assert_eq!([run(&[&one, &other]), run(&[&merged])], ["6 8"; 2]);
}

#[test]
fn a_part_with_a_variable_is_not_merged_because_linking_it_again_would_reset_that() {
    let [first, constant, variable] = [part(0, 8, 3), part(1, 16, 4), part(1, 200, 4)];
    let fits = |part| Chunk::read(part).unwrap().fits_into(&Chunk::read(&first).unwrap(), &(0..100));
    assert_eq!([fits(&constant), fits(&variable)], [true, false]);
}

#[test]
fn a_part_with_something_that_merging_would_lose_is_rejected() {
    let importing = Sample { imports: vec!["outside"], ..Sample::default() };
    let with_global = Sample { has_stack_pointer: true, ..Sample::default() };
    for sample in [importing, with_global] {
        assert!(Chunk::read(&sample.bytes()).is_err());
    }
}

#[test]
fn generated_imports_get_the_same_short_name_in_the_module_and_in_the_glue_code() {
    let with = |imports| {
        Sample { imports, functions: vec![doubling(0)], main: Some(2), ..Sample::default() }.bytes()
    };
    let program = with(vec!["__wbg_log_0123456789abcdef", "other"]);
    let names = short_names(&program).unwrap();
    let short = names["__wbg_log_0123456789abcdef"].clone();
    assert_eq!(rename("__wbg_log_0123456789abcdef other".to_owned(), &names), format!("{short} other"));
    let module = compact(&program, names).unwrap().finish();
    let has = |name: &str| module.windows(name.len()).any(|bytes| bytes == name.as_bytes());
    assert!(has(&short) && has("other") && !has("__wbg_"));

    let of_other_build = short_names(&with(vec!["__wbg_log_fedcba9876543210", "other"])).unwrap();
    assert!(of_other_build.values().all(|name| *name != short), "its glue code must not link");
}

#[test]
fn similar_functions_become_neighbors_and_none_is_lost() {
    let bodies = [
        "the first of the apples",
        "0123456789 and so on",
        "the last of the apples",
        "tiny",
        "0123456789 or more",
    ];
    let order = by_similarity(&bodies.map(|body| body.as_bytes().to_vec()));
    let place = |body: usize| order.iter().position(|other| *other == body).unwrap();
    assert_eq!((order.len(), place(0).abs_diff(place(2)), place(1).abs_diff(place(4))), (5, 1, 1));
    place(3);
}
