//! Short-lived values, each reached through a secret token. This adapts the services' [`TokenStore`] to page handlers.

pub(crate) use folkmoot_services::secret::{id_of, random_token};
pub(crate) use folkmoot_services::sessions::Expiring;
use folkmoot_services::sessions::TokenStore;

use super::client_addr::ClientAddr;
use super::database::Database;
use crate::error::Refusal;

/// See [`TokenStore`] for each method.
pub(crate) struct Tokens(TokenStore);

impl Tokens {
    pub(crate) fn new(db: &Database) -> Self {
        Self(TokenStore::new(folkmoot_database::Database::clone(db)))
    }

    /// Stores a value, and returns its token.
    pub(crate) async fn put<T: Expiring>(
        &self,
        value: &T,
        from: ClientAddr,
        now: u64,
    ) -> Result<String, Refusal> {
        let token = random_token();
        self.put_as(&token, value, from, now).await.map(|()| token)
    }

    /// Stores a value under a token that the caller has chosen, unless that token is in use.
    pub(crate) async fn put_as<T: Expiring>(
        &self,
        token: &str,
        value: &T,
        from: ClientAddr,
        now: u64,
    ) -> Result<(), Refusal> {
        self.0.put(token, value, from.0, now).await?;
        Ok(())
    }

    pub(crate) async fn claim<T: Expiring>(
        &self,
        token: &str,
        value: &T,
        from: ClientAddr,
        now: u64,
    ) -> Result<bool, Refusal> {
        Ok(self.0.claim(token, value, from.0, now).await?)
    }

    pub(crate) async fn count_from<T: Expiring>(
        &self,
        from: ClientAddr,
        now: u64,
    ) -> Result<i64, Refusal> {
        Ok(self.0.count_from::<T>(from.0, now).await?)
    }

    pub(crate) async fn get<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<T>, Refusal> {
        Ok(self.0.get(token, now).await?)
    }

    pub(crate) async fn get_with_versions<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<(T, i64)>, Refusal> {
        Ok(self.0.get_with_versions(token, now).await?)
    }

    pub(crate) async fn update<T: Expiring>(
        &self,
        token: &str,
        now: u64,
        change: impl FnOnce(&mut T),
    ) -> Result<Option<T>, Refusal> {
        Ok(self.0.update(token, now, change).await?)
    }

    pub(crate) async fn take<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<T>, Refusal> {
        Ok(self.0.take(token, now).await?)
    }

    pub(crate) async fn all<T: Expiring>(&self, now: u64) -> Result<Vec<(String, T)>, Refusal> {
        Ok(self.0.all(now).await?)
    }

    pub(crate) async fn replace(&self, id: &str, value: &impl Expiring) -> Result<(), Refusal> {
        Ok(self.0.replace(id, value).await?)
    }

    pub(crate) async fn renew(
        &self,
        id: &str,
        value: &impl Expiring,
        now: u64,
    ) -> Result<bool, Refusal> {
        Ok(self.0.renew(id, value, now).await?)
    }

    pub(crate) async fn remove(&self, id: &str) -> Result<bool, Refusal> {
        Ok(self.0.remove(id).await?)
    }

    pub(crate) async fn remove_starting_with<T: Expiring>(
        &self,
        start: &str,
    ) -> Result<(), Refusal> {
        Ok(self.0.remove_starting_with::<T>(start).await?)
    }

    pub(crate) async fn prune(&self, now: u64) -> Result<(), Refusal> {
        Ok(self.0.prune(now).await?)
    }
}
