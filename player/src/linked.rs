//! Lets the page's main bundle call code that is downloaded later, in a lazily loaded chunk (see `src/features/parts.rs`).

/// Defines two functions: a getter that returns a value, usually a function pointer, and a link function that makes the value available.
///
/// ```text
/// linked! { static FINDER: Find = find; fn finder(); pub fn link_finder(); }
/// ```
///
/// With the feature `split`, `finder()` returns `None` until a lazily loaded chunk has called `link_finder()`, so only that chunk contains
/// the code of `find`. Without that feature, the value is always available, so native tests can't notice a forgotten call.
/// `tests/page/hooks.test.mjs` checks which chunks of the release build call each link function. Add every new link function to the list in
/// that test.
#[macro_export]
macro_rules! linked {
    (static $cell:ident: $type:ty = $value:expr; $get_vis:vis fn $get:ident(); $(#[$doc:meta])* $link_vis:vis fn $link:ident();) => {
        static $cell: std::sync::OnceLock<$type> = std::sync::OnceLock::new();

        $get_vis fn $get() -> Option<$type> {
            if cfg!(feature = "split") { $cell.get().copied() } else { Some($value) }
        }

        $(#[$doc])*
        // `hooks.test.mjs` finds this function by its name, so it must not be inlined.
        #[inline(never)]
        $link_vis fn $link() {
            $cell.get_or_init(|| $value);
        }
    };
}
