//! Boxes the futures of the many handlers in a way that is quick to compile.

use futures::future::BoxFuture;

/// Use this instead of coercing `Box::pin(…)`. For each such coercion, several compiler passes prove again that all of
/// the site's types are `Send`. Coercing a plain `Box` inside a generic function avoids most of those proofs.
pub(crate) fn boxed<'a, T>(future: impl Future<Output = T> + Send + 'a) -> BoxFuture<'a, T> {
    let future: Box<dyn Future<Output = T> + Send + 'a> = Box::new(future);
    Box::into_pin(future)
}
