//! The event subscriptions of a WebSocket connection.

use serde_json::{Value, json};

use super::backend::Notification;
use super::envelope::{Id, response, with_field};
use super::error::RpcError;
use super::query::Query;

/// CometBFT's limit on subscriptions per client.
const MAX_SUBSCRIPTIONS: usize = 5;

struct Subscription {
    id: Id,
    text: String,
    query: Query,
}

#[derive(Default)]
pub struct Subscriptions(Vec<Subscription>);

impl Subscriptions {
    /// Adds a subscription. Its events will repeat `id` and the query exactly as they were sent.
    pub fn add(&mut self, id: Id, text: String) -> Result<Value, RpcError> {
        let unread = |error| RpcError::internal(format!("failed to parse query: {error}"));
        let query = Query::parse(&text).map_err(unread)?;
        if self.0.iter().any(|subscription| subscription.text == text) {
            return Err(RpcError::internal("already subscribed"));
        }
        if self.0.len() >= MAX_SUBSCRIPTIONS {
            let detail = format!("max_subscriptions_per_client {MAX_SUBSCRIPTIONS} reached");
            return Err(RpcError::internal(detail));
        }
        self.0.push(Subscription { id, text, query });
        Ok(json!({}))
    }

    pub fn remove(&mut self, text: &str) -> Result<Value, RpcError> {
        let before = self.0.len();
        self.0.retain(|subscription| subscription.text != text);
        if self.0.len() >= before {
            return Err(RpcError::internal("subscription not found"));
        }
        Ok(json!({}))
    }

    /// Removes all subscriptions. Fails if there are none.
    pub fn clear(&mut self) -> Result<Value, RpcError> {
        if self.0.is_empty() {
            return Err(RpcError::internal("subscription not found"));
        }
        self.0.clear();
        Ok(json!({}))
    }

    /// Returns a message for each subscription that matches the event.
    pub fn messages(&self, notification: &Notification) -> Vec<Value> {
        let any = |key: &str, test: &dyn Fn(&str) -> bool| {
            let mut values = notification
                .attributes
                .iter()
                .filter(|(name, _)| name == key);
            values.any(|(_, value)| test(value))
        };
        let interested = self
            .0
            .iter()
            .filter(|subscription| subscription.query.matches(&any));
        interested
            .map(|subscription| message(subscription, notification))
            .collect()
    }
}

fn message(subscription: &Subscription, notification: &Notification) -> Value {
    let mut events = serde_json::Map::new();
    for (key, value) in &notification.attributes {
        let values = events.entry(key.clone()).or_insert_with(|| json!([]));
        if let Value::Array(values) = values {
            values.push(Value::from(value.as_str()));
        }
    }
    let mut result = json!({"query": subscription.text});
    result["data"] = with_field(
        json!({"type": notification.kind}),
        "value",
        (notification.render)(),
    );
    result["events"] = events.into();
    response(Some(&subscription.id), Ok(result))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subscriber_gets_only_matching_events_with_its_original_query() {
        let mut subscriptions = Subscriptions::default();
        subscriptions
            .add(Id::Text("a".into()), "tm.event = 'Tx'".into())
            .unwrap();
        subscriptions
            .add(Id::none(), "tm.event='NewBlock'".into())
            .unwrap();
        assert!(
            subscriptions
                .add(Id::none(), "tm.event = 'Tx'".into())
                .is_err()
        );
        assert!(subscriptions.add(Id::none(), "nonsense".into()).is_err());
        let notification = Notification {
            kind: "tendermint/event/Tx",
            render: Box::new(|| json!({})),
            attributes: vec![("tm.event".into(), "Tx".into())],
        };
        let sent = subscriptions.messages(&notification);
        assert_eq!(sent.len(), 1);
        assert_eq!(sent[0]["id"], "a");
        assert_eq!(sent[0]["result"]["query"], "tm.event = 'Tx'");
        assert_eq!(sent[0]["result"]["events"]["tm.event"], json!(["Tx"]));
        subscriptions.remove("tm.event = 'Tx'").unwrap();
        assert!(subscriptions.remove("tm.event = 'Tx'").is_err());
        assert!(subscriptions.messages(&notification).is_empty());
    }
}
