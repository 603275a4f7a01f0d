//! Deletes expired data, and updates the health checks of what is stored.

use folkmoot_services::books::unreadable;
use folkmoot_services::invitations::forget_unclaimed;
use folkmoot_services::register::{AllowanceReasons, unsigned};
use folkmoot_services::{api_tokens, file_store, storage};

use crate::site::Site;

impl Site {
    /// Deletes expired sessions and signing requests, the sessions of dropped wallets, texts that were never signed, and
    /// the details of invited people who never joined. Errors are logged.
    pub async fn clean_up(&self) {
        let (db, registers) = (&self.db, &self.registers);
        let (model, now) = (self.exchange.chain(), self.now());
        drop(self.tokens.prune(now).await);
        drop(self.review_sessions(&model).await);
        drop(api_tokens::prune(db, &model, now).await);
        let reasons = self.caches.get::<AllowanceReasons>();
        drop(reasons.publish(db, registers, &model, &self.client).await);
        drop(unsigned::delete_expired(db, registers, &model).await);
        drop(file_store::discard_abandoned(db, now).await);
        self.check_storage().await;
        drop(forget_unclaimed(db, registers, &model).await);
        self.review_partner_votes().await;
        db.scrub().await;
    }

    /// Updates the health checks of stored data. While the database is unavailable, the last result stays.
    pub async fn check_storage(&self) {
        let chain = self.exchange.chain();
        let is_suspended = |group: &str| self.registers.restrictions.is_suspended(group);
        if let Ok(check) = storage::check(&self.db, &chain, is_suspended).await {
            self.checks.set(check);
        }
        if let Ok(check) = unreadable::check(&self.db, &chain).await {
            self.checks.set(check);
        }
    }
}
