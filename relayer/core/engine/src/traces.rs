//! Groups spans into traces, which show where time goes between a member's ballot and the group's vote in a joint group.
//!
//! All work on one proposal is one trace. Its ID is derived from the group and the proposal, so it needn't be stored, and a
//! restarted relayer or a peer continues the same trace.

use opentelemetry::Context;
use opentelemetry::trace::{SpanContext, SpanId, TraceContextExt, TraceFlags, TraceId, TraceState};
use sha2::{Digest, Sha256};
use tracing::Span;
use tracing_opentelemetry::OpenTelemetrySpanExt;

/// Puts a span that hasn't been entered into the trace of a proposal, written as `GROUP/7`, and names it. The span
/// needs an empty `otel.name` field.
pub fn about(proposal: &str, name: &'static str, span: Span) -> Span {
    let hash = Sha256::digest(proposal);
    let (mut trace, mut root) = ([0; 16], [0; 8]);
    trace.copy_from_slice(&hash[..16]);
    root.copy_from_slice(&hash[16..24]);
    let root = SpanContext::new(
        TraceId::from_bytes(trace),
        SpanId::from_bytes(root),
        TraceFlags::SAMPLED,
        true,
        TraceState::default(),
    );
    // This fails if spans aren't being exported.
    let parent = Context::new().with_remote_span_context(root);
    if span.set_parent(parent).is_ok() {
        span.record("otel.name", name);
    }
    span
}
