//! The interface to the relayer that hosts the hub.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule, wire};
use folkmoot_protocol::intake::{JsonTransport, Problem, Service};
use serde_json::Value;

/// The services that the hub needs from the relayer that hosts it.
///
/// Implement either [`Self::service`], or [`Self::post`] and [`Self::get`].
#[async_trait]
pub trait Relayer: Send + Sync {
    /// Returns the key of a group's account. A server writes for the cooperatives whose keys it has.
    fn signer(&self, group: &str) -> Option<Arc<dyn Signer>>;

    /// Whether the site's host has suspended a group, whose members then record nothing.
    fn is_suspended(&self, _group: &str) -> bool {
        false
    }

    /// Returns the service that takes signed ballots and orders. By default it calls [`Self::post`] and [`Self::get`].
    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(Untyped(self))
    }

    /// Posts to the relayer's REST API, at a path below `/api/v1/`. The default implementation finds nothing.
    async fn post(&self, path: &str, _body: Value) -> Result<Value, Refusal> {
        Err(nothing_at(path))
    }

    /// Reads from the relayer's REST API. The default implementation finds nothing.
    async fn get(&self, path: &str) -> Result<Value, Refusal> {
        Err(nothing_at(path))
    }
}

fn nothing_at(path: &str) -> Refusal {
    Rule::Unknown.because(format!("there is nothing at {path}"))
}

/// Converts a relayer's error. Unless its type names a rule of the commons, its status decides the rule.
pub fn to_refusal(problem: Problem) -> Refusal {
    Refusal::from(wire::Problem {
        kind: problem.code.into(),
        title: problem.title,
        status: problem.status,
        detail: problem.detail,
    })
}

struct Untyped<'a, R: ?Sized>(&'a R);

#[async_trait]
impl<R: Relayer + ?Sized> JsonTransport for Untyped<'_, R> {
    async fn request(&self, path: &str, body: Option<Value>) -> Result<Value, Problem> {
        let response = match body {
            Some(body) => self.0.post(path, body).await,
            None => self.0.get(path).await,
        };
        response.map_err(|refusal| {
            let problem = wire::Problem::from(refusal);
            Problem::from_parts(problem.kind, problem.status, problem.detail)
        })
    }
}
