//! Paths to values within a JSON document, for error messages.

/// One segment of a path.
#[derive(Clone, Copy)]
pub(crate) enum Step {
    /// The top-level value.
    Root,
    /// A field, or the content of a variant.
    Name(&'static str),
    /// An array index, starting at 0.
    Item(usize),
}

/// Formats a path, as in `seats[2].holder.keys`.
pub(crate) fn path(steps: &[Step]) -> String {
    let mut path = String::new();
    for step in steps {
        match step {
            Step::Root => {}
            Step::Name(name) => {
                if !path.is_empty() {
                    path.push('.');
                }
                path.push_str(name);
            }
            Step::Item(place) => {
                path.push('[');
                path.push_str(&place.to_string());
                path.push(']');
            }
        }
    }
    path
}
