//! Creates a group.

use folkmoot_api::msg::InstantiateMsg;
use folkmoot_mail::public_address;
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::founding::{
    CHECK_FOUNDER, CREATE, CreatedGroup, FounderCheck, GroupRequest, NewRegister, PREPARE_REGISTER,
    SealedSeats,
};
use folkmoot_services::Error;
use folkmoot_services::founding::routes::CREATE_COMPLETE;
use folkmoot_services::founding::{
    CompleteGroupRequest, NewGroup, Person, Setup, check_people, links, prepare_register,
};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::register::{Privacy, Profile};
use crate::request::RequestContext;

/// With a shorter seed, a stranger could guess the salts, and then the names.
const MIN_SEED: usize = 32;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(CHECK_FOUNDER, check_founder),
        operation!(CREATE, create),
        operation!(CREATE_COMPLETE, create_complete),
        operation!(PREPARE_REGISTER, register),
    ]
}

/// Whether a key is known to be a founder's before the request's body is read.
pub(super) async fn is_founder(req: &RequestContext, wallet: &str) -> bool {
    req.site.may_found(wallet)
        || is_operator(req, wallet)
        || matches!(
            links::has_presented(&req.site.db, wallet, req.clock()).await,
            Ok(true)
        )
}

fn is_operator(req: &RequestContext, wallet: &str) -> bool {
    let host = req.site.host.as_ref();
    host.is_some_and(|host| host.is_operator(wallet))
}

fn check_seed(seed: &str) -> Result<(), Error> {
    if seed.len() < MIN_SEED {
        let detail = format!(
            "the seed needs {MIN_SEED} characters, but has {}",
            seed.len()
        );
        return Err(Error::invalid("refused").because(detail));
    }
    Ok(())
}

async fn register(req: &RequestContext, input: NewRegister) -> Result<SealedSeats, Refusal> {
    let wallet = req.services().wallet()?;
    if !is_operator(req, wallet) {
        let detail = format!(
            "only this site's operator can create a group by transaction, and {wallet} is not the operator"
        );
        return Err(Error::forbidden("refused").because(detail).into());
    }
    check_seed(&input.seed)?;
    // The model may lack a group that was created a moment ago.
    let contract = req.site.client.contract_info(&input.group).await;
    let contract = contract.map_err(|error| Error::try_later().because(error))?;
    let seats = prepare_register(req.services(), input, contract.is_some()).await?;
    Ok(SealedSeats { seats })
}

async fn check_founder(req: &RequestContext, input: FounderCheck) -> Result<Done, Refusal> {
    req.permission_to_found(input.link_secret.as_deref())
        .await?;
    if let Some(secret) = &input.link_secret {
        links::present(&req.site.db, secret, req.services().wallet()?).await?;
    }
    Ok(Done {})
}

pub(super) fn read_email(typed: &str) -> Result<String, Error> {
    let address = public_address(typed).map(|address| address.to_string());
    address.ok_or_else(|| {
        Error::invalid("refused").because(format!(
            "{typed:?} isn't a full email address, such as ann@example.org"
        ))
    })
}

async fn create(req: &RequestContext, input: GroupRequest) -> Result<CreatedGroup, Refusal> {
    found(req, input, String::new(), None).await
}

async fn create_complete(
    req: &RequestContext,
    input: CompleteGroupRequest,
) -> Result<CreatedGroup, Refusal> {
    found(req, input.group, input.purpose, Some(input.setup)).await
}

async fn found(
    req: &RequestContext,
    input: GroupRequest,
    purpose: String,
    setup: Option<Setup>,
) -> Result<CreatedGroup, Refusal> {
    let permission = req
        .permission_to_found(input.link_secret.as_deref())
        .await?;
    check_seed(&input.seed)?;
    let mut invitees = Vec::new();
    for invitee in input.invitees {
        let email = invitee.email.as_deref().map(read_email).transpose()?;
        invitees.push(Person {
            name: invitee.name,
            email: email.unwrap_or_default(),
            standing: invitee.standing,
        });
    }
    let bylaws = input.bylaws.then(|| match setup {
        Some(_) => folkmoot_presets::officers::bylaws(&input.charter, ""),
        None => folkmoot_presets::default_bylaws(&input.charter, ""),
    });
    check_people(&invitees)?;
    let group = NewGroup {
        group: InstantiateMsg {
            name: input.name,
            charter: input.charter,
            seats: input.seats,
            founded: false,
        },
        invitees,
        bylaws,
        profile: Profile {
            privacy: if input.public {
                Privacy::Public
            } else {
                Privacy::Members
            },
            currency: input.currency.unwrap_or_default(),
            purpose,
            ..Profile::default()
        },
        founder_email: input.email.as_deref().map(read_email).transpose()?,
    };
    let sponsor = req.site.sponsor().await?;
    let sealed = match setup {
        Some(setup) => group.seal_with(req.services(), sponsor, &input.seed, setup)?,
        None => group.seal(req.services(), sponsor, &input.seed)?,
    };
    let confirmation_sent = if input.dry_run {
        None
    } else {
        req.create_group(&sealed, &permission)
            .await?
            .confirmation_sent
    };
    let address = sealed.planned.address()?;
    Ok(CreatedGroup {
        resumed: req.chain.group(&address).is_some(),
        address,
        code_id: sealed.planned.founding.code.id,
        can_mail: req.site.outbox.is_enabled(),
        confirmation_sent,
    })
}
