//! Prometheus metrics for the commons.

use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Metric, Registry};

/// A metric family with one label.
pub(crate) type Labelled<M> = Family<[(&'static str, String); 1], M>;

/// The metrics that `/metrics` exports with the prefix `folkmoot_commons_`.
pub struct Metrics {
    /// The number of database accesses.
    pub database_uses: Counter,
    /// Events that a broker has not acknowledged.
    pub topic_lag: Gauge,
    /// HTTP responses, by `status`.
    pub responses: Labelled<Counter>,
    /// HTTP response times, in seconds.
    pub answering: Histogram,
    pub(crate) deciding: Histogram,
    pub(crate) events: Gauge,
    pub(crate) projection_lag: Gauge,
    pub(crate) disputes_open: Gauge,
    pub(crate) oldest_motion: Gauge,
    pub(crate) peer_up: Labelled<Gauge>,
    pub(crate) refusals: Labelled<Counter>,
    registry: Registry,
}

impl Metrics {
    pub(crate) fn new(database_uses: Counter) -> Self {
        fn add<M: Metric + Clone + Default>(to: &mut Registry, name: &str, help: &str) -> M {
            let metric = M::default();
            to.register(name, help, metric.clone());
            metric
        }
        let mut registry = Registry::with_prefix("folkmoot_commons");
        let to = &mut registry;
        to.register(
            "database_uses",
            "Database operations",
            database_uses.clone(),
        );
        let mut times = |name, help, shortest| {
            let histogram = Histogram::new(exponential_buckets(shortest, 3.0, 9));
            to.register(name, help, histogram.clone());
            histogram
        };
        Self {
            answering: times("answering_seconds", "HTTP response times", 0.002),
            deciding: times(
                "deciding_seconds",
                "Time from a motion to its approval",
                1_200.0,
            ),
            database_uses,
            topic_lag: add(to, "topic_lag", "Events that a broker has not acknowledged"),
            responses: add(to, "responses", "HTTP responses"),
            events: add(to, "events", "Events in the log"),
            projection_lag: add(
                to,
                "projection_lag",
                "Events that the read models haven't processed",
            ),
            disputes_open: add(to, "disputes_open", "Open disputes"),
            oldest_motion: add(
                to,
                "oldest_motion_seconds",
                "How long terms or a payment have waited for their decisions",
            ),
            peer_up: add(to, "peer_up", "Whether a server's feed was read to its end"),
            refusals: add(to, "refusals", "Refused requests"),
            registry,
        }
    }

    /// Encodes the metrics as OpenMetrics text, without the final `# EOF` line.
    ///
    /// # Errors
    /// A metric can't be encoded.
    pub fn text(&self) -> Result<String, std::fmt::Error> {
        let mut text = String::new();
        prometheus_client::encoding::text::encode_registry(&mut text, &self.registry)?;
        Ok(text)
    }
}
