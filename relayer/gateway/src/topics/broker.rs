//! NATS JetStream and Kafka.

use std::collections::BTreeMap;

use async_nats::jetstream;
use rskafka::client::partition::{Compression, PartitionClient, UnknownTopicHandling};
use uuid::Uuid;

type Failure = Box<dyn std::error::Error + Send + Sync>;

/// Of a Kafka topic that has to be made.
const PARTITIONS: i32 = 3;

pub(super) struct Message {
    pub topic: &'static str,
    pub id: Uuid,
    /// What keeps its order.
    pub stream: Uuid,
    pub payload: String,
}

pub(super) enum Broker {
    Nats(Box<jetstream::Context>),
    Kafka(BTreeMap<&'static str, Vec<PartitionClient>>),
}

impl Broker {
    /// Makes the stream or the topics, unless the operator has.
    pub async fn connect(url: &str, topics: &[&'static str]) -> Result<Self, Failure> {
        if let Some(servers) = url.strip_prefix("kafka://") {
            return Self::kafka(servers, topics).await;
        }
        let (mut url, mut options) = (
            url.parse::<reqwest::Url>()?,
            async_nats::ConnectOptions::new(),
        );
        if let Some(password) = url.password() {
            options = options.user_and_password(url.username().to_owned(), password.to_owned());
        }
        url.set_password(None).map_err(|()| "its URL has no host")?;
        let context = jetstream::new(options.connect(url.as_str()).await?);
        let subjects = topics.iter().map(ToString::to_string).collect();
        context
            .get_or_create_stream(jetstream::stream::Config {
                name: "ICN".to_owned(),
                subjects,
                ..Default::default()
            })
            .await?;
        Ok(Self::Nats(Box::new(context)))
    }

    async fn kafka(servers: &str, topics: &[&'static str]) -> Result<Self, Failure> {
        let client =
            rskafka::client::ClientBuilder::new(servers.split(',').map(str::to_owned).collect())
                .build()
                .await?;
        let (known, mut all) = (client.list_topics().await?, BTreeMap::<_, Vec<_>>::new());
        for name in topics.iter().copied() {
            let partitions = known
                .iter()
                .find(|topic| topic.name == name)
                .map(|topic| topic.partitions.clone());
            if partitions.is_none() {
                // -1: as many replicas as the cluster has by default
                client
                    .controller_client()?
                    .create_topic(name, PARTITIONS, -1, 10_000)
                    .await?;
            }
            for partition in partitions.unwrap_or_else(|| (0..PARTITIONS).collect()) {
                all.entry(name).or_default().push(
                    client
                        .partition_client(name, partition, UnknownTopicHandling::Retry)
                        .await?,
                );
            }
        }
        Ok(Self::Kafka(all))
    }

    /// Each is acknowledged before the next leaves, so none overtakes one that failed.
    pub async fn send(&self, messages: Vec<Message>) -> Result<(), Failure> {
        for Message {
            topic,
            id,
            stream,
            payload,
        } in messages
        {
            match self {
                Self::Nats(context) => {
                    let mut headers = async_nats::HeaderMap::new();
                    headers.insert(async_nats::header::NATS_MESSAGE_ID, id.to_string());
                    context
                        .publish_with_headers(topic, headers, payload.into())
                        .await?
                        .await?;
                }
                Self::Kafka(topics) => {
                    let partitions = topics.get(topic).ok_or("a topic has no partition")?;
                    let record = rskafka::record::Record {
                        key: Some(stream.to_string().into()),
                        value: Some(payload.into()),
                        headers: [("event_id".to_owned(), id.to_string().into())].into(),
                        timestamp: std::time::SystemTime::now().into(),
                    };
                    partitions[stream.as_u128() as usize % partitions.len()]
                        .produce(vec![record], Compression::NoCompression)
                        .await?;
                }
            }
        }
        Ok(())
    }
}
