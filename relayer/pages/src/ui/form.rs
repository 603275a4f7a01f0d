//! Forms. The same code renders and parses a form: reading a field's value also adds the field to the page.

use askama::Template;
use folkmoot_input::clean;
use folkmoot_services::secret::random_token;
use folkmoot_words::say;

use super::components::PersonPicker;
pub(crate) use super::control::{Control, Layout};
use super::field::Field;
use crate::request::{RequestContext, Submission, Values, value};

/// The hidden field that identifies which of a page's forms was submitted.
const FORM_ID: &str = "form";
/// The field with a form's idempotency key.
pub(crate) const IDEMPOTENCY_KEY: &str = "key";
/// The hidden field that asks for a form to be shown again with its values, instead of being processed.
const AGAIN: &str = "again";

#[derive(Template)]
#[template(path = "form.html")]
pub(crate) struct Form<'v> {
    pub(crate) req: &'v RequestContext,
    id: String,
    /// The hidden field that has `id`.
    id_field: &'static str,
    action: String,
    /// Whether this is a GET form that only filters the page.
    is_filter: bool,
    /// Whether the page's live region is refreshed as the visitor types.
    pub(crate) is_checked_live: bool,
    /// The name of the field from which all are in one fold. It is usually empty.
    pub(crate) first_folded: &'static str,
    fields: Vec<Field>,
    hidden: Values,
    /// The value and label of each button.
    buttons: Vec<(&'static str, String)>,
    /// Whether fields that are added now are optional.
    is_optional: bool,
    /// The initial values of fields.
    presets: Values,
}

impl askama::filters::HtmlSafe for Form<'_> {}

impl Submission {
    pub(crate) fn of(req: &RequestContext) -> Self {
        Self {
            action: req.local_url().to_owned(),
            values: req.posted.clone(),
        }
    }

    /// Returns a button that reopens the form with these values.
    pub(crate) fn edit_button<'v>(
        &self,
        req: &'v RequestContext,
        button: &'static str,
    ) -> Form<'v> {
        let mut form = self.confirm_button(req, button);
        form.hidden.insert(AGAIN.to_owned(), "yes".to_owned());
        form
    }

    /// Returns a button that submits these values again.
    pub(crate) fn confirm_button<'v>(
        &self,
        req: &'v RequestContext,
        button: &'static str,
    ) -> Form<'v> {
        let mut hidden = self.values.clone();
        hidden.remove("button");
        Form {
            action: self.action.clone(),
            hidden,
            ..Form::new(req, button)
        }
    }

    /// Returns a form with these values and no button, for a script to submit.
    pub(crate) fn hidden_form<'v>(&self, req: &'v RequestContext, id: &'static str) -> Form<'v> {
        Form {
            hidden: self.values.clone(),
            buttons: Vec::new(),
            ..self.confirm_button(req, id)
        }
    }
}

impl<'v> Form<'v> {
    /// Creates a form that posts to the current page. Its button has the label `submit-{id}`.
    pub(crate) fn new(req: &'v RequestContext, id: &'static str) -> Self {
        Self::about(req, id, "")
    }

    /// Creates one of several forms of the same kind on a page. `what` tells them apart.
    pub(crate) fn about(
        req: &'v RequestContext,
        kind: &'static str,
        what: impl std::fmt::Display,
    ) -> Self {
        let id = format!("{kind}{what}");
        let mut form = Self {
            req,
            hidden: Values::from([(FORM_ID.to_owned(), id.clone())]),
            id,
            id_field: FORM_ID,
            action: req.local_url().to_owned(),
            is_filter: false,
            is_checked_live: false,
            first_folded: "",
            fields: Vec::new(),
            buttons: Vec::new(),
            is_optional: false,
            presets: Values::new(),
        };
        if form.is_restored() {
            form.presets.clone_from(&req.unsent);
        }
        form.button(kind);
        form
    }

    /// Creates a GET form, whose values are in the query string.
    pub(crate) fn filter(req: &'v RequestContext) -> Self {
        Self {
            is_filter: true,
            is_optional: true,
            hidden: Values::new(),
            ..Self::new(req, "filter").prefilled()
        }
    }

    /// Lets this form also carry the values of another, including that form's ID.
    pub(crate) fn nested(mut self) -> Self {
        self.id_field = "nested-form";
        self.hidden = Values::from([(self.id_field.to_owned(), self.id.clone())]);
        self
    }

    /// Lets the browser send the last field empty, because the style sheet may hide it.
    pub(crate) fn leave_check_to_server(&mut self) {
        if let Some(field) = self.fields.last_mut() {
            field.is_required = false;
        }
    }

    /// Labels the empty option of a choice. In a filter, that option may match everything.
    fn blank_label(&self, field: &Field) -> String {
        let key = format!("unfiltered-{}", field.name);
        if self.is_filter && self.req.words.knows(&key) {
            self.req.t(&key)
        } else {
            "–".to_owned()
        }
    }

    /// Takes the initial values from the query string, so that a link can fill in the form.
    pub(crate) fn prefilled(mut self) -> Self {
        if !self.is_restored() {
            self.presets.clone_from(&self.req.query);
        }
        self
    }

    /// Keeps a link from filling in a field. A stranger could otherwise send a link with his own key.
    pub(crate) fn never_prefill(&mut self, name: &str) {
        if !self.is_restored() {
            self.presets.remove(name);
        }
    }

    /// Whether the form starts with the values that the visitor posted before they signed in.
    pub(crate) fn is_restored(&self) -> bool {
        value(&self.req.unsent, FORM_ID) == self.id
    }

    pub(crate) fn id(&self) -> &str {
        &self.id
    }

    /// Whether the visitor has begun to fill in the form, so that it must not be folded away.
    pub(crate) fn is_in_use(&self) -> bool {
        self.is_sent() || self.is_restored()
    }

    /// Makes the form post to another URL than the current one.
    pub(crate) fn post_to(&mut self, url: String) {
        self.action = url;
    }

    /// Adds a submit button. The posted field `button` names the button that was pressed.
    pub(crate) fn button(&mut self, name: &'static str) {
        self.buttons
            .push((name, self.req.words.term("submit", name)));
    }

    /// Changes the label of the first button.
    pub(crate) fn relabel(&mut self, label: String) {
        if let Some((_, first)) = self.buttons.first_mut() {
            *first = label;
        }
    }

    /// Gives a filter another button, and the fragment that the page scrolls to afterwards.
    pub(crate) fn with_button(mut self, name: &'static str, fragment: &str) -> Self {
        self.id = name.to_owned();
        self.action.push_str(fragment);
        self.buttons.clear();
        self.button(name);
        self
    }

    /// Sets a field's initial value, unless it already has one from the query string.
    pub(crate) fn preset(&mut self, name: &str, value: impl ToString) {
        self.presets
            .entry(name.to_owned())
            .or_insert_with(|| value.to_string());
    }

    pub(crate) fn is_sent(&self) -> bool {
        self.req.form_value(self.id_field) == self.id
    }

    pub(crate) fn has_errors(&self) -> bool {
        self.req.form_value(AGAIN).is_empty()
            && self.fields.iter().any(|field| !field.error.is_empty())
    }

    /// Returns the fields' errors, for a screen that draws the form itself.
    pub(crate) fn errors(&self) -> Vec<String> {
        let errors = self.fields.iter().map(|field| field.error.clone());
        errors.filter(|error| !error.is_empty()).collect()
    }

    /// Shows another value in a field than the one that was posted, and drops the field's error.
    pub(crate) fn replace_value(&mut self, name: &str, value: String) {
        if let Some(field) = self.fields.iter_mut().find(|field| field.name == name) {
            field.value = value;
            field.error.clear();
        }
    }

    /// Returns `read` if this form was submitted without errors and should be processed.
    pub(crate) fn submitted<T>(&self, read: Option<T>) -> Option<T> {
        read.filter(|_| {
            self.is_sent() && !self.has_errors() && self.req.form_value(AGAIN).is_empty()
        })
    }

    /// Makes the fields that `add` adds optional.
    pub(crate) fn optional<T>(&mut self, add: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let before = std::mem::replace(&mut self.is_optional, true);
        let read = add(self);
        self.is_optional = before;
        read
    }

    /// Returns a field's trimmed text, before it is cleaned and parsed.
    pub(crate) fn raw(&self, name: &str) -> &str {
        value(self.values(), name).trim()
    }

    /// A field's text without invisible characters, exactly as [`Form::field`] reads it.
    pub(crate) fn text(&self, name: &str) -> String {
        clean(self.raw(name)).trim().replace("\r\n", "\n")
    }

    /// Returns what was posted, or else the initial values.
    pub(crate) fn values(&self) -> &Values {
        if self.is_sent() {
            &self.req.posted
        } else {
            &self.presets
        }
    }

    /// Adds a field for pasted cells. A leading tab is kept, because it stands for an empty cell.
    pub(crate) fn cells<T>(
        &mut self,
        name: &'static str,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Option<T> {
        let text = clean(value(self.values(), name)).replace("\r\n", "\n");
        let text = text.trim_matches('\n');
        let read = self.field(name, Control::Area, |_| read(text));
        if let Some(field) = self.fields.last_mut() {
            text.clone_into(&mut field.value);
        }
        read
    }

    /// Whether problems are shown. A filter's values come from the address, so it is never posted.
    fn is_filled_in(&self) -> bool {
        self.is_filter || self.is_sent()
    }

    /// Adds a field with the label `field-{name}`, and parses it. Returns `None` if it is empty or `read` fails.
    pub(crate) fn field<T>(
        &mut self,
        name: &'static str,
        control: Control,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Option<T> {
        let value = self.text(name);
        let parsed = match value.as_str() {
            "" => Err(self.empty_field_error()),
            value => read(value),
        };
        let error = match &parsed {
            Ok(_) => "",
            Err(error) => error,
        };
        self.push_field(name, control, value, error);
        parsed.ok()
    }

    fn empty_field_error(&self) -> String {
        if self.is_optional {
            return String::new();
        }
        say!(self.req.words, "fault-empty")
    }

    /// Separate from [`Self::field`], which is compiled again for each of its callers.
    fn push_field(&mut self, name: &'static str, control: Control, value: String, error: &str) {
        let words = &self.req.words;
        let error = if self.is_filled_in() { error } else { "" };
        let (label, hint) = (words.term("field", name), format!("hint-{name}"));
        let hint = self.req.key_for(self.req.segment("group"), &hint);
        self.fields.push(Field {
            name,
            label: if self.is_optional && !self.is_filter {
                say!(words, "optional", label = label)
            } else {
                label
            },
            hint: if words.knows(&hint) {
                say!(words, hint)
            } else {
                String::new()
            },
            control,
            value,
            is_required: !self.is_optional,
            layout: Layout::Plain,
            error: error.to_owned(),
        });
    }

    /// Adds an error to a field that has none yet. Use this for checks that involve several fields.
    pub(crate) fn add_error(&mut self, name: &str, error: String) {
        let is_sent = self.is_filled_in();
        if let Some(field) = self
            .fields
            .iter_mut()
            .find(|field| is_sent && field.name == name && field.error.is_empty())
        {
            field.error = error;
        }
    }

    /// Like [`Self::add_error`], for an error that explains the one that the field may have.
    pub(crate) fn replace_error(&mut self, name: &str, error: String) {
        let fields = self.fields.iter_mut();
        (fields.filter(|field| field.name == name)).for_each(|field| field.error.clear());
        self.add_error(name, error);
    }

    /// Replaces the label and the hint of the last field with the messages `field-{name}` and `hint-{name}`.
    pub(crate) fn describe_as(&mut self, name: &str) {
        let words = &self.req.words;
        if let Some(field) = self.fields.last_mut() {
            (field.label, field.hint) = (words.term("field", name), words.term("hint", name));
        }
    }

    /// Adds the reader's time zone to the hint of the last field.
    pub(crate) fn name_zone(&mut self) {
        if let Some(field) = self.fields.last_mut() {
            let hint = format!("{} {}", field.hint, self.req.zone_note());
            field.hint = hint.trim_start().to_owned();
        }
    }

    /// Warns that a public chain gets the last field as it is, with the message `note`, if the group is members-only.
    pub(crate) fn mark_public(&mut self, note: &str) {
        let is_surprising = self.req.hides_texts() && self.req.is_chain_public();
        if let Some(field) = self.fields.last_mut().filter(|_| is_surprising) {
            field.hint = format!("{} {}", self.req.t(note), field.hint);
        }
    }

    /// Returns a field's error, or an empty text if it has none.
    pub(crate) fn error_of(&self, name: &str) -> &str {
        let field = self.fields.iter().find(|field| field.name == name);
        field.map_or("", |field| &field.error)
    }

    /// Returns the name and display value of each field that was filled in.
    pub(crate) fn summary(&self) -> Vec<(&'static str, String)> {
        let shown = |field: &Field| match &field.control {
            Control::Choice(options) => options
                .iter()
                .find(|(value, _)| *value == field.value)
                .map(|(_, label)| label.clone()),
            Control::Members(search) => search.chosen(),
            _ => Some(self.req.words.aside(&field.value)).filter(|value| !value.is_empty()),
        };
        self.fields
            .iter()
            .filter_map(|field| Some((field.name, shown(field)?)))
            .collect()
    }
}

impl Form<'_> {
    /// Adds an idempotency key, so that submitting the form twice has the effect of submitting it once.
    pub(crate) fn with_idempotency_key(mut self) -> Self {
        self.hidden_field(IDEMPOTENCY_KEY, random_token());
        self
    }

    /// Adds a hidden field, and returns the value that was submitted for it.
    pub(crate) fn hidden_field(&mut self, name: &str, value: impl ToString) -> &str {
        self.hidden.insert(name.to_owned(), value.to_string());
        self.raw(name)
    }

    fn has_file(&self) -> bool {
        self.fields
            .iter()
            .any(|field| matches!(field.control, Control::File))
    }

    /// Changes how the last field is shown.
    pub(crate) fn lay_out(&mut self, layout: Layout) {
        if let Some(field) = self.fields.last_mut() {
            field.layout = layout;
        }
    }

    /// Has the browser check the size of the last field's file. A proxy would refuse a large file without explaining.
    pub(crate) fn limit_file_size(&mut self, bytes: u64) {
        self.lay_out(Layout::SizeLimit(bytes));
    }

    /// Returns the message for a file that is too large, in which the script fills in the sizes.
    fn size_message(&self) -> String {
        say!(
            self.req.words,
            "fault-file-too-large",
            size = "{size}",
            limit = "{limit}"
        )
    }

    /// Hides fields that have been added already.
    pub(crate) fn hide(&mut self, names: &[&str]) {
        let fields = self.fields.iter_mut();
        for field in fields.filter(|field| names.contains(&field.name)) {
            field.layout = Layout::Hidden;
        }
    }

    /// Shows the last field inside the message `sentence-{name}`, in place of its argument `value`.
    pub(crate) fn in_sentence(&mut self, name: &str) {
        let sentence = say!(self.req.words, format!("sentence-{name}"), value = "|");
        let sentence = sentence.replace(['\u{2068}', '\u{2069}'], "");
        let (before, after) = sentence.split_once('|').unwrap_or((&sentence, ""));
        self.lay_out(Layout::Sentence(before.to_owned(), after.to_owned()));
    }

    fn picker<'f>(&self, field: &'f Field) -> Option<PersonPicker<'f>> {
        match (&field.layout, &field.control) {
            (Layout::People, Control::Choice(people))
                if field.is_required && !people.is_empty() =>
            {
                Some(PersonPicker {
                    name: field.name,
                    people,
                    chosen: &field.value,
                    search_label: self.req.t("search-members"),
                })
            }
            _ => None,
        }
    }

    /// Appends a unit to the label of the last field.
    pub(crate) fn in_unit(&mut self, unit: impl std::fmt::Display) {
        if let Some(field) = self.fields.last_mut() {
            field.label = format!("{}, {unit}", field.label);
        }
    }
}
