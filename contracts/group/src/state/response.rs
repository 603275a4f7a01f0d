//! The response that handlers build and pass on.

use std::ops::{Deref, DerefMut};

use cosmwasm_std::{Binary, CosmosMsg, Event, SubMsg};

/// A boxed [`cosmwasm_std::Response`]. Passing it on copies one word instead of twelve, which saves much of the wasm's code.
#[derive(Default)]
pub struct Response(Box<cosmwasm_std::Response>);

impl Response {
    #[inline(never)]
    pub(crate) fn new() -> Self {
        Self(Box::default())
    }

    #[inline(never)]
    pub(crate) fn add_event(mut self, event: impl Into<Event>) -> Self {
        self.events.push(event.into());
        self
    }

    pub(crate) fn add_events(self, events: impl IntoIterator<Item = impl Into<Event>>) -> Self {
        events.into_iter().fold(self, Self::add_event)
    }

    pub(crate) fn add_message(self, msg: impl Into<CosmosMsg>) -> Self {
        self.add_submessage(SubMsg::new(msg))
    }

    #[inline(never)]
    pub(crate) fn add_submessage(mut self, msg: SubMsg) -> Self {
        self.messages.push(msg);
        self
    }

    pub(crate) fn add_submessages(self, msgs: impl IntoIterator<Item = SubMsg>) -> Self {
        msgs.into_iter().fold(self, Self::add_submessage)
    }

    pub(crate) fn set_data(mut self, data: Binary) -> Self {
        self.data = Some(data);
        self
    }

    pub(crate) fn into_inner(self) -> cosmwasm_std::Response {
        *self.0
    }
}

impl Deref for Response {
    type Target = cosmwasm_std::Response;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Response {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
