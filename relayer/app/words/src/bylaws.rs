//! Describes bylaws, tellers and elections.

use folkmoot_api::action::ActionKind;
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_rules::SeatId;

use crate::say;
use crate::words::Words;

impl Words {
    /// Describes bylaws, with one sentence for each rule that applies. The ballot box is left for the caller to show.
    #[rustfmt::skip]
    pub fn bylaws(&self, bylaws: &Bylaws) -> Vec<String> {
        let kinds = |kinds: &[ActionKind]| kinds.iter().map(|kind| self.term("kind", kind.as_str())).collect::<Vec<_>>();
        let elections = || say!(self, "bylaws-elections");
        let with_notice = self.list([elections()].into_iter().chain(kinds(&bylaws.notice_for)));
        let mut secret: Vec<_> = bylaws.secret_elections.then(elections).into_iter().collect();
        secret.extend(kinds(&bylaws.secret_for));
        secret.extend(bylaws.secret_upstream.then(|| say!(self, "bylaws-joint-decisions")));
        let can_be_secret = !secret.is_empty() || bylaws.secret_on_demand.is_some();
        let sentences = [
            Some(say!(self, "bylaws-notice", time = self.time(bylaws.notice), kinds = with_notice)),
            (!secret.is_empty()).then(|| say!(self, "bylaws-secret", kinds = self.list(secret))),
            bylaws.secret_on_demand.map(|share| say!(self, "bylaws-demand", share = self.bar(share, false))),
            can_be_secret.then(|| say!(self, "bylaws-counting", time = self.time(bylaws.counting))),
            Some(say!(self, "bylaws-min-support", share = self.bar(bylaws.min_support, false))),
            Some(say!(self, "bylaws-proxies", count = bylaws.max_proxies)),
            bylaws.recusal.then(|| say!(self, "bylaws-recusal")),
        ];
        sentences.into_iter().flatten().collect()
    }

    /// Says how members vote in an election.
    pub fn voting_method(&self, method: Method) -> String {
        match method {
            Method::Approval => say!(self, "method-approval"),
            Method::UpTo(count) => say!(self, "method-up-to", count = count),
            Method::ScottishStv => say!(self, "method-stv"),
        }
    }

    pub(crate) fn tellers(&self, tellers: &Tellers) -> String {
        let (seats, count) = (self.seat_list(&tellers.seats), u32::from(tellers.threshold));
        say!(self, "do-appoint-tellers", seats = seats, count = count)
    }

    #[rustfmt::skip]
    pub(crate) fn election(&self, election: &Election) -> String {
        let key = if election.outgoing.is_empty() { "do-elect" } else { "do-elect-replacing" };
        let (role, method) = (self.foreign(&election.role), self.voting_method(election.method));
        say!(self, key, count = election.places, role = role, method = method, seats = self.seat_list(&election.outgoing))
    }

    fn seat_list(&self, seats: &[SeatId]) -> String {
        self.list(seats.iter().map(|seat| self.seat(*seat)))
    }
}
