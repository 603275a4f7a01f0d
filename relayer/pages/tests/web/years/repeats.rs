//! Posts that arrive twice, or from a page that is out of date. None may change the books.

use serde_json::{Value, json};

use super::clubs::Member;

impl Member<'_> {
    /// Sends a request twice at once, and returns the first response. The second is the same, or a refusal.
    pub(super) async fn post_twice(self, group: &str, route: &str, body: Value) -> Value {
        let path = format!("/api/v1/groups/{group}/{route}");
        let send = || Box::pin(self.browser.api_post(&path, &body));
        let (one, other) = tokio::join!(send(), send());
        let (first, second) = if one.0 <= other.0 {
            (one, other)
        } else {
            (other, one)
        };
        assert!(
            first.0 < 300 && second.0 < 500,
            "{route}: {first:?} {second:?}\n{body}"
        );
        assert!(
            second.0 >= 400 || first.1["receipt"] == second.1["receipt"],
            "{route}: {first:?} {second:?}"
        );
        first.1
    }

    /// Signs the entry of a confirmation as a new entry, as its recorder's second tab would.
    pub(super) async fn record_again(self, confirmation: &Value) {
        let mut act = confirmation.clone();
        if act["confirm_entry"].is_object() {
            act = json!({ "record_entry": act["confirm_entry"] });
        } else if let Some(reference) = act["joint_entry"]["entry"]["reference"].as_str()
            // A share can arrive in equal parts.
            && !reference.contains('/')
        {
            act["joint_entry"]["step"] = json!("record");
        } else {
            return;
        }
        let order = Box::pin(self.signed(&act)).await;
        let path = format!("/api/v1/groups/{}/orders", self.home);
        let (_, problem) = Box::pin(self.browser.api_post(&path, &order)).await;
        assert_eq!(
            problem["type"], "/problems/entry-recorded",
            "{act}: {problem}"
        );
    }
}
