//! Lists the items that another crate can name, from rustdoc's JSON description of a crate.

use std::collections::BTreeMap;

use serde_json::Value;

/// A crate's reachable items, by their paths without the crate's name.
pub type Items = BTreeMap<String, Item>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Item {
    pub support: Support,
    pub form: Form,
}

/// An item has the least support of any module or type on its path.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Support {
    /// Hidden from the API docs, and documented as internal.
    Internal,
    /// Hidden without an explanation, as the released names in `compat` modules are.
    Hidden,
    Documented,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// A struct or an enum that a new field or variant would break.
    Exhaustive,
    /// Another crate's item. That crate's list has its fields and methods.
    Reexport,
    Other,
}

/// Rustdoc's description of each crate, by the crate's name.
pub type Descriptions = BTreeMap<String, Value>;

/// The item that a path leads to, which may be in another crate of the workspace.
pub struct Definition<'a> {
    pub item: &'a Value,
    pub is_internal: bool,
    pub is_reexported: bool,
    description: &'a Value,
}

impl<'a> Definition<'a> {
    /// Returns null for a private member.
    pub fn member(&self, id: &Value) -> &'a Value {
        &self.description["index"][id.to_string()]
    }

    /// All paths to one item have the same identity.
    pub const fn identity(&self) -> *const Value {
        self.item
    }
}

pub fn reachable(description: &Value) -> Items {
    Walk::through(description, &Descriptions::new()).found
}

/// Returns the types, variants and traits of all crates, by each of their paths.
pub fn definitions(crates: &Descriptions) -> BTreeMap<String, Definition<'_>> {
    let all = crates.iter().flat_map(|(name, description)| {
        let found = Walk::through(description, crates).definitions.into_iter();
        found.map(move |(path, definition)| (join(name, &path), definition))
    });
    all.collect()
}

struct Walk<'a> {
    /// The crate in which the walk began.
    start: &'a Value,
    /// The crate that the walk is in.
    description: &'a Value,
    /// The crates into which re-exports are followed.
    others: &'a Descriptions,
    found: Items,
    definitions: BTreeMap<String, Definition<'a>>,
}

impl<'a> Walk<'a> {
    fn through(description: &'a Value, others: &'a Descriptions) -> Self {
        let mut walk = Self {
            start: description,
            description,
            others,
            found: Items::new(),
            definitions: BTreeMap::new(),
        };
        if let Some(root) = walk.item(&description["root"]) {
            walk.children("", root, support_of(root));
        }
        walk
    }

    /// Finds another crate's item, and returns that crate's description with it.
    fn foreign_item(&self, id: &Value) -> Option<(&'a Value, &'a Value)> {
        let wanted = &self.description["paths"][id.to_string()];
        let description = self.others.get(wanted["path"][0].as_str()?)?;
        let mut summaries = description["paths"].as_object()?.iter();
        let (id, _) = summaries.find(|(_, summary)| {
            summary["path"] == wanted["path"] && summary["kind"] == wanted["kind"]
        })?;
        Some((description, description["index"].get(id)?))
    }

    /// Returns `None` for a private item, and for an item of another crate.
    fn item(&self, id: &Value) -> Option<&'a Value> {
        let item = self.description["index"].get(id.to_string())?;
        (item["crate_id"] == 0).then_some(item)
    }

    fn items(&self, ids: &Value) -> Vec<&'a Value> {
        let ids = ids.as_array().into_iter().flatten();
        ids.filter_map(|id| self.item(id)).collect()
    }

    /// Adds a module's items, or a type's fields, variants and own methods.
    fn children(&mut self, path: &str, parent: &'a Value, support: Support) {
        let Some(inner) = content(parent) else {
            return;
        };
        let kind = &inner["kind"];
        let lists = [
            &inner["items"],
            &inner["variants"],
            &inner["impls"],
            &kind["plain"]["fields"],
            &kind["struct"]["fields"],
            &kind["tuple"],
        ];
        let children: Vec<&Value> = lists.into_iter().flat_map(|ids| self.items(ids)).collect();
        for child in children {
            let support = support.min(support_of(child));
            if let Some(import) = child["inner"].get("use") {
                self.import(path, import, support);
            } else if let Some(block) = child["inner"].get("impl") {
                if block["trait"].is_null() {
                    self.children(path, child, support);
                }
            } else {
                self.add(path, &child["name"], child, support);
            }
        }
    }

    fn import(&mut self, path: &str, import: &'a Value, support: Support) {
        let is_glob = import["is_glob"] == true;
        if self.item(&import["id"]).is_none()
            && let Some((description, item)) = self.foreign_item(&import["id"])
        {
            let importer = std::mem::replace(&mut self.description, description);
            if is_glob {
                self.children(path, item, support);
            } else {
                self.add(path, &import["name"], item, support);
            }
            self.description = importer;
            return;
        }
        match self.item(&import["id"]) {
            Some(module) if is_glob => self.children(path, module, support),
            Some(item) => self.add(path, &import["name"], item, support.min(support_of(item))),
            None => {
                let name = if is_glob {
                    format!("{}::*", import["source"].as_str().unwrap_or_default())
                } else {
                    import["name"].as_str().unwrap_or_default().to_owned()
                };
                self.insert(join(path, &name), support, Form::Reexport);
            }
        }
    }

    fn add(&mut self, parent: &str, name: &Value, item: &'a Value, support: Support) {
        let path = join(parent, name.as_str().unwrap_or_default());
        self.insert(path.clone(), support, form_of(item));
        let kinds = ["enum", "struct", "trait", "variant"];
        if kinds.iter().any(|kind| item["inner"].get(kind).is_some()) {
            let definition = Definition {
                item,
                is_internal: support == Support::Internal,
                is_reexported: !std::ptr::eq(self.description, self.start),
                description: self.description,
            };
            self.definitions.insert(path.clone(), definition);
        }
        self.children(&path, item, support);
    }

    /// A field and a method can share a path. The better supported one counts.
    fn insert(&mut self, path: String, support: Support, form: Form) {
        let item = self.found.entry(path).or_insert(Item { support, form });
        item.support = item.support.max(support);
    }
}

fn join(parent: &str, name: &str) -> String {
    if parent.is_empty() {
        name.to_owned()
    } else {
        format!("{parent}::{name}")
    }
}

/// `inner` has one key, which names the item's kind.
fn content(item: &Value) -> Option<&Value> {
    item["inner"].as_object()?.values().next()
}

fn support_of(item: &Value) -> Support {
    let docs = item["docs"].as_str().unwrap_or_default().to_lowercase();
    if !item["attrs"].to_string().contains("doc(hidden)") {
        Support::Documented
    } else if docs.contains("internal") {
        Support::Internal
    } else {
        Support::Hidden
    }
}

pub fn is_non_exhaustive(item: &Value) -> bool {
    item["attrs"].to_string().contains("non_exhaustive")
}

fn form_of(item: &Value) -> Form {
    let inner = &item["inner"];
    let has_only_public_fields = inner["struct"]["kind"]["plain"]["has_stripped_fields"] == false;
    let can_be_matched = has_only_public_fields || inner.get("enum").is_some();
    if can_be_matched && !is_non_exhaustive(item) {
        Form::Exhaustive
    } else {
        Form::Other
    }
}
