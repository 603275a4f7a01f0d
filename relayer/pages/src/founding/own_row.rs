//! Asks the founder which row of the list is theirs, so that they aren't also invited.

use folkmoot_input::members::Member;
use folkmoot_presets::DUES_FEDERATION;
use folkmoot_services::founding::Person;
use folkmoot_services::query::simplified;
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use super::officer_rows::PREFIX;
use super::stage::{Mode, Stage};
use crate::request::RequestContext;
use crate::ui::{Form, People, Question};

/// A longer list offers only the rows that are most like the founder's name and address.
const MAX_OPTIONS: usize = 200;
const NOBODY: &str = "nobody";

struct Founder<'a> {
    name: &'a str,
    email: Option<&'a str>,
}

/// Removes the founder from the people to invite. Returns their row, and the question if there is anything to choose.
pub(super) fn take(
    form: &Form<'_>,
    mode: Mode,
    email: Option<&str>,
    people: &mut People,
) -> (Member, Option<Question>) {
    let req = form.req;
    let name = form.text("own-name");
    let founder = Founder { name: &name, email };
    let mut found = founder.by_name(mode, &people.invitees);
    let mut question = None;
    if mode.is_complete() && !name.is_empty() && !people.invitees.is_empty() {
        let asked = founder.question(req, &people.invitees, found);
        found = people
            .invitees
            .iter()
            .position(|person| option_value(person) == asked.chosen);
        question = Some(asked);
    }
    let mut row = Member::default();
    if let Some(index) = found {
        people.invitees.remove(index);
        row = people.rows.remove(index);
    }
    row.name = name;
    row.email = email.map(str::to_owned);
    (row, question)
}

impl Founder<'_> {
    fn has_address_of(&self, person: &Person) -> bool {
        self.email
            .is_some_and(|own| own.eq_ignore_ascii_case(&person.email))
    }

    /// The name is enough if only one row has it, and no second address contradicts it.
    fn by_name(&self, mode: Mode, people: &[Person]) -> Option<usize> {
        let key = |name: &str| {
            if mode.is_complete() {
                name_parts(name)
            } else {
                vec![name.to_lowercase()]
            }
        };
        let own_key = key(self.name);
        let namesakes: Vec<_> = (0..people.len())
            .filter(|index| key(&people[*index].name) == own_key)
            .collect();
        namesakes.iter().copied().find(|index| {
            let lacks_address = self.email.is_none() || people[*index].email.is_empty();
            self.has_address_of(&people[*index])
                || lacks_address && mode.is_complete() && namesakes.len() == 1
        })
    }

    fn question(
        &self,
        req: &RequestContext,
        people: &[Person],
        by_name: Option<usize>,
    ) -> Question {
        let words = &req.words;
        let by_name = by_name.map(|index| &people[index]);
        // A federation's founder can also be the contact of a member co-op.
        let needs_address = by_name.is_none() && req.form_value("preset") != DUES_FEDERATION.name();
        let by_address = people
            .iter()
            .find(|person| needs_address && self.has_address_of(person));
        // Another guess discards the answer. With this prefix, the form keeps it while the officers aren't shown.
        let likely = by_name.or(by_address).map(option_value);
        let field = format!("{PREFIX}own-{}", likely.unwrap_or_default());
        // A household may share an address, so that guess counts only where the founder gets to see it.
        let is_reviewed = Stage::sent(req) != Stage::Money;
        let guess = by_name.or_else(|| by_address.filter(|_| is_reviewed));
        let guess = guess.map_or_else(|| NOBODY.to_owned(), option_value);
        let mut options = vec![(NOBODY.to_owned(), req.t("own-row-nobody"))];
        for person in self.candidates(people) {
            let label = match person.email.as_str() {
                "" => person.name.clone(),
                email => format!("{} ({email})", person.name),
            };
            options.push((option_value(person), words.foreign(&label)));
        }
        let hint = by_address.map(|person| {
            say!(
                words,
                "own-row-same-address",
                name = words.foreign(&person.name)
            )
        });
        Question::choice(req, field, options, &guess)
            .worded(req.t("own-row"), hint.unwrap_or_default())
    }

    fn candidates<'p>(&self, people: &'p [Person]) -> Vec<&'p Person> {
        let mut all: Vec<_> = people.iter().collect();
        if all.len() > MAX_OPTIONS {
            let own_parts = name_parts(self.name);
            all.sort_by_cached_key(|person| {
                let parts = name_parts(&person.name);
                let missing = own_parts
                    .iter()
                    .filter(|part| !parts.contains(part))
                    .count();
                (!self.has_address_of(person), missing, parts.len())
            });
            all.truncate(MAX_OPTIONS);
        }
        all
    }
}

/// Stays the same when other rows are added or removed.
fn option_value(person: &Person) -> String {
    id_of(&format!("{}\n{}", person.name, person.email))
}

/// Gives `Núñez, Luis` and `luis nunez` the same result.
fn name_parts(name: &str) -> Vec<String> {
    let mut parts: Vec<_> = name
        .replace(',', " ")
        .split_whitespace()
        .map(simplified)
        .collect();
    parts.sort_unstable();
    parts
}
