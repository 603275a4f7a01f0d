//! Who can make which date.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::poll::Poll;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names::label;
use crate::forum::discussion::authors::PartnerAuthors;

/// One member's answer to a poll for a date.
pub struct Availability {
    /// Ready for display, and with the group of a partner's member.
    pub name: String,
    /// The indexes of the dates that they can make.
    pub dates: Vec<usize>,
}

impl Poll {
    /// Returns at most `limit` answers with their names, in the order of membership. Any other poll than one for a
    /// date has none, and nor has an answer that was imported or erased.
    pub async fn availability(
        &self,
        cx: Context<'_>,
        group: &Group,
        limit: usize,
    ) -> Result<Vec<Availability>, Error> {
        if !self.details.is_for_date() {
            return Ok(Vec::new());
        }
        let mut named: Vec<_> = self
            .answers
            .iter()
            .filter(|answer| !answer.wallet.is_empty() || !answer.remote_name.is_empty())
            .collect();
        named.sort_by(|one, other| one.author.cmp(&other.author));
        named.truncate(limit);
        let mut authors = PartnerAuthors::default();
        let mut found = Vec::new();
        for answer in named {
            let home = cx.chain.group(&answer.author.home);
            let name = match home.filter(|_| !answer.remote_name.is_empty()) {
                Some(home) => say!(
                    cx.words,
                    "author-of-group",
                    name = cx.words.foreign(&answer.remote_name),
                    group = label(cx.chain, cx.words, home)
                ),
                None => {
                    authors.add(cx, &answer.author, self.post.at).await?;
                    authors.full_name(cx.words, group, &answer.author)
                }
            };
            found.push(Availability {
                name,
                dates: self.details.chosen(answer.choice),
            });
        }
        Ok(found)
    }
}
