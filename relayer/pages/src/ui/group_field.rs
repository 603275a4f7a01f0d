//! The form field in which a member chooses another group by its name.

use folkmoot_journal::Group;
use folkmoot_services::group_names;
use folkmoot_words::say;

use super::fields::MAX_SUGGESTED;
use super::form::{Control, Form};

impl Form<'_> {
    /// Any group except `own`. Returns its address.
    pub(crate) fn other_group(&mut self, own: &Group) -> Option<String> {
        self.group_by_name("group", Some(own))
    }

    /// Reads a group's name, and returns its address. The field becomes a choice if the name has several bearers, or if
    /// a link has filled it in. An address is accepted too, which may be of a group on another site.
    pub(crate) fn group_by_name(
        &mut self,
        name: &'static str,
        except: Option<&Group>,
    ) -> Option<String> {
        let req = self.req;
        let words = &req.words;
        let typed = self.text(name);
        let is_offered = |group: &&Group| except.is_none_or(|own| own.address() != group.address());
        let option = |group: &Group| (group.address().to_owned(), req.group_label(group));
        let known = group_names::known(req.services())
            .into_iter()
            .filter(is_offered)
            .take(MAX_SUGGESTED);
        let mut named = group_names::find(&req.chain, &typed);
        named.retain(|group| !typed.is_empty() && is_offered(group));
        let control = match req.chain.group(&typed) {
            Some(chosen) => {
                let others = known.filter(|group| group.address() != chosen.address());
                Control::Choice([chosen].into_iter().chain(others).map(option).collect())
            }
            None if named.len() > 1 => Control::Choice(named.iter().copied().map(option).collect()),
            None => Control::Line(
                known
                    .map(|group| (req.group_label(group), String::new()))
                    .collect(),
            ),
        };
        let address_start = format!("{}1", req.site.settings.prefix);
        self.field(name, control, |text| match named[..] {
            _ if text.starts_with(&address_start) || bech32::decode(text).is_ok() => {
                req.read_address(text)
            }
            [only] => Ok(only.address().to_owned()),
            [] => Err(say!(
                words,
                "fault-group-unknown",
                name = words.quoted(text)
            )),
            _ => Err(say!(
                words,
                "fault-group-namesakes",
                count = named.len(),
                name = words.quoted(text)
            )),
        })
    }
}
