//! Publishes [`GroupMsg`] and [`Order`] under the names of the types that they extend, as one flat list of messages.
//!
//! Each also takes that type's schema ID, so a document has one definition for both. The type that a generator meets
//! first supplies the definition.

use std::borrow::Cow;

use schemars::JsonSchema;
use schemars::r#gen::SchemaGenerator;
use schemars::schema::{InstanceType, Schema, SchemaObject};

use super::{GroupMsg, Order, ProposeUnder};
use crate::msg::{ConfirmOfficers, ExecuteMsg, SeatSpec, SetUp, SignedOrder};

impl JsonSchema for GroupMsg {
    fn schema_name() -> String {
        ExecuteMsg::schema_name()
    }

    fn schema_id() -> Cow<'static, str> {
        ExecuteMsg::schema_id()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        // Takes the definition before the orders inside `ExecuteMsg` refer to it.
        generator.subschema_for::<Self>();
        let mut schema = ExecuteMsg::json_schema(generator).into_object();
        schema.subschemas().one_of.get_or_insert_default().extend([
            variant("set_up", SetUp::json_schema(generator)),
            variant("confirm_officers", ConfirmOfficers::json_schema(generator)),
            variant("propose_under", ProposeUnder::json_schema(generator)),
            variant("offer_seat", SeatSpec::json_schema(generator)),
        ]);
        schema.into()
    }
}

impl JsonSchema for Order {
    fn schema_name() -> String {
        SignedOrder::schema_name()
    }

    fn schema_id() -> Cow<'static, str> {
        SignedOrder::schema_id()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<GroupMsg>();
        SignedOrder::json_schema(generator)
    }
}

/// Wraps a struct's schema as schemars wraps the fields of an enum's variant.
fn variant(name: &str, content: Schema) -> Schema {
    let mut content = content.into_object();
    let mut schema = SchemaObject {
        metadata: content.metadata.take(),
        instance_type: Some(InstanceType::Object.into()),
        ..SchemaObject::default()
    };
    let object = schema.object();
    object.required.insert(name.to_owned());
    object.properties.insert(name.to_owned(), content.into());
    object.additional_properties = Some(Box::new(false.into()));
    schema.into()
}
