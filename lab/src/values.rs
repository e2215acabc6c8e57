//! Parsers for the values of options.

use clap::builder::{PossibleValuesParser, TypedValueParser};

/// A value parser that accepts these names, and converts one with `lookup`.
pub(crate) fn one_of<T: Clone + Send + Sync + 'static>(
    names: impl IntoIterator<Item = &'static str>,
    lookup: fn(&str) -> Option<T>,
) -> impl TypedValueParser<Value = T> {
    PossibleValuesParser::new(names).map(move |name| lookup(&name).expect("it is one of the names"))
}
