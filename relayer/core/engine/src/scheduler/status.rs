//! Publishes what the scheduler knows about the chain and the groups.

use super::Scheduler;

/// The longest gap that counts as the usual interval between blocks, in seconds.
const MAX_BLOCK_TIME: u64 = 10;

impl Scheduler {
    pub(super) fn publish_status(&self) {
        let next_height = self.follower.next_height();
        let (chain_time, followed) = (self.follower.last_time(), self.cache.followed());
        let (unread, newer) = (self.cache.unread(), self.cache.newer());
        let history = self.follower.history().clone();
        let rollback = self.follower.rollback().cloned();
        let blindness = self.follower.read_failure().map(str::to_owned);
        let is_complete = self.cache.are_complete();
        let count = i64::try_from(unread.len()).unwrap_or(i64::MAX);
        self.context.metrics.groups_unread.set(count);
        self.links.proxies_followed(self.cache.proxies());
        self.context.pulse.update(|now| {
            let blocks = next_height.saturating_sub(now.next_height);
            let passed = chain_time.saturating_sub(now.chain_time);
            if let Some(each) = passed.checked_div(blocks)
                && now.started
            {
                now.block_time = each.clamp(1, MAX_BLOCK_TIME);
            }
            now.next_height = next_height;
            now.chain_time = if now.set_back == rollback {
                now.chain_time.max(chain_time)
            } else {
                // After a rollback, the chain's time can go backwards.
                chain_time
            };
            now.trail = history;
            now.set_back = rollback;
            now.blindness = blindness;
            now.followed = followed;
            now.unread = unread;
            now.newer = newer;
            now.started |= is_complete;
        });
    }
}
