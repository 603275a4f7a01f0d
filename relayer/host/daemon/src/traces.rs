//! Exports spans to an OpenTelemetry collector over OTLP.

use std::thread;

use opentelemetry::trace::TracerProvider;
use opentelemetry_otlp::{ExporterBuildError, SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::SdkTracerProvider;
use tracing::level_filters::LevelFilter;
use tracing::{Subscriber, warn};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::registry::LookupSpan;

/// The service name that the collector sees.
const SERVICE: &str = "folkmoot";
/// The crates whose spans are exported.
const TARGETS: [&str; 6] = [
    "folkmoot_daemon",
    "folkmoot_engine",
    "folkmoot_gateway",
    "folkmoot_hub",
    "folkmoot_runtime",
    "folkmoot_server",
];

/// An exporter of spans.
#[derive(Debug, Clone)]
pub struct Traces(SdkTracerProvider);

impl Traces {
    /// Exports to a collector that accepts OTLP over HTTP, such as `http://127.0.0.1:4318`.
    ///
    /// # Errors
    /// The address is invalid. An unreachable collector is no error: it only loses spans.
    pub fn to(collector: &str) -> Result<Self, ExporterBuildError> {
        let url = format!("{}/v1/traces", collector.trim_end_matches('/'));
        let exporter = SpanExporter::builder()
            .with_http()
            .with_http_client(http_client()?)
            .with_endpoint(url);
        let about = Resource::builder().with_service_name(SERVICE).build();
        let provider = SdkTracerProvider::builder()
            .with_batch_exporter(exporter.build()?)
            .with_resource(about);
        Ok(Self(provider.build()))
    }

    /// Returns the subscriber layer that feeds the exporter.
    pub(crate) fn layer<S>(&self) -> impl Layer<S> + use<S>
    where
        S: Subscriber + for<'span> LookupSpan<'span>,
    {
        let ours = Targets::new().with_targets(TARGETS.map(|target| (target, LevelFilter::INFO)));
        let tracer = self.0.tracer(SERVICE);
        tracing_opentelemetry::layer()
            .with_tracer(tracer)
            .with_filter(ours)
    }

    /// Flushes the remaining spans and shuts the exporter down.
    pub fn end(&self) {
        if let Err(error) = self.0.shutdown() {
            warn!(%error, "the last spans were not sent");
        }
    }
}

/// Builds the exporter's client on its own thread, because a blocking client can't be built within Tokio's runtime.
fn http_client() -> Result<reqwest::blocking::Client, ExporterBuildError> {
    let build = || {
        reqwest::blocking::ClientBuilder::from(folkmoot_outbound::tls::http_client())
            .timeout(opentelemetry_otlp::OTEL_EXPORTER_OTLP_TIMEOUT_DEFAULT)
            .build()
    };
    thread::spawn(build)
        .join()
        .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        .map_err(|error| ExporterBuildError::InternalFailure(error.to_string()))
}
