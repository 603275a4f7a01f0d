//! The parts of a site that the checks use. They run for no caller.

use folkmoot_chain::{ChainError, Client};
use folkmoot_journal::Model;
use folkmoot_protocol::links::Sent;
use folkmoot_protocol::links::proxy::msg::ProxyQuery;
use serde::de::DeserializeOwned;

use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::register::Registers;

#[derive(Clone, Copy)]
pub struct Env<'a> {
    pub db: &'a Database,
    /// The model can be a few blocks behind, so a check that is final reads the chain.
    pub client: &'a Client,
    pub chain: &'a Model,
    pub registers: &'a Registers,
}

impl Env<'_> {
    pub(crate) async fn ask<T: DeserializeOwned>(
        self,
        proxy: &str,
        query: ProxyQuery,
    ) -> Result<T, Error> {
        self.client.smart(proxy, &query).await.map_err(unavailable)
    }

    /// Returns the next page of this site's statements on a link.
    pub(crate) async fn statements(self, proxy: &str, after: u64) -> Result<Vec<Sent>, Error> {
        let query = ProxyQuery::Statements {
            start_after: Some(after),
            limit: None,
        };
        self.ask(proxy, query).await
    }
}

pub(crate) fn unavailable(error: ChainError) -> Error {
    Error::try_later().because(error)
}
