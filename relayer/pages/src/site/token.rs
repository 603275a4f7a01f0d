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
        Ok(self.0.put(token, value, from.0, now).await?)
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

    pub(crate) async fn prune(&self, now: u64) -> Result<(), Refusal> {
        Ok(self.0.prune(now).await?)
    }
}

#[cfg(test)]
mod tests {
    use folkmoot_database::Source;
    use folkmoot_rules::Seconds;
    use serde::{Deserialize, Serialize};

    use super::*;
    use crate::site::sessions::Session;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Note(String);

    impl Expiring for Note {
        const KIND: &'static str = "note";
        const LIFETIME: Seconds = Seconds(60);
    }

    async fn tokens() -> Tokens {
        Tokens::new(&Database::open(Source::Memory).await.unwrap())
    }

    #[tokio::test]
    async fn a_flood_evicts_only_its_own_values() {
        let tokens = tokens().await;
        let [member, flooder] = [1, 2].map(|last| ClientAddr(Some([10, 0, 0, last].into())));
        let kept = tokens.put(&Note("a ballot".into()), member, 1_000).await;
        let (junk, mut flood) = (Note("x".repeat(12 << 20)), Vec::new());
        for now in 1_001..1_004 {
            flood.push(tokens.put(&junk, flooder, now).await.unwrap());
        }
        for (token, is_kept) in [
            (&kept.unwrap(), true),
            (&flood[0], false),
            (&flood[1], true),
        ] {
            let found = tokens.get::<Note>(token, 1_059).await.unwrap();
            assert_eq!(found.is_some(), is_kept);
        }
    }

    #[tokio::test]
    async fn a_value_has_one_type_expires_and_is_taken_once() {
        let tokens = tokens().await;
        let session = Session::Wallet("wallet".into());
        let token = tokens.put(&session, ClientAddr(None), 1_000).await.unwrap();
        assert_eq!(tokens.get::<Note>(&token, 1_000).await.unwrap(), None);
        let end = Session::LIFETIME.after(1_000);
        for (now, is_found) in [(end, false), (end - 1, true), (end - 1, false)] {
            let found = tokens.take::<Session>(&token, now).await.unwrap();
            assert_eq!(found.is_some(), is_found, "at {now}");
        }
    }
}
