//! Code that the main bundle of the page calls, but that arrives with a part (`src/features/parts.rs`).

/// Defines a function that returns a value, usually a function pointer, and another function that links it.
///
/// ```text
/// linked! { static FINDER: Find = find; fn finder(); pub fn link_finder(); }
/// ```
///
/// With the feature `split`, `finder()` is `None` until a part has called `link_finder()`, so only that part has the code of `find`.
/// Without that feature, the value is always there, so native tests can't notice a forgotten link. `tests/page/hooks.test.mjs`
/// checks which parts of the release build call each link function. Add a new hook to its table.
#[macro_export]
macro_rules! linked {
    (static $cell:ident: $type:ty = $value:expr; $get_vis:vis fn $get:ident(); $(#[$doc:meta])* $link_vis:vis fn $link:ident();) => {
        static $cell: std::sync::OnceLock<$type> = std::sync::OnceLock::new();

        $get_vis fn $get() -> Option<$type> {
            if cfg!(feature = "split") { $cell.get().copied() } else { Some($value) }
        }

        $(#[$doc])*
        // The test finds this function by its name.
        #[inline(never)]
        $link_vis fn $link() {
            $cell.get_or_init(|| $value);
        }
    };
}
