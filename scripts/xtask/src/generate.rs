//! Generates the files in `schema/` from the code, the gRPC code from its schema, and the crates' copies of files. With `--check`,
//! reports the files that are out of date.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use folkmoot_api::events;
use folkmoot_api::msg::{BallotResult, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};
use protox::prost::Message as _;
use schemars::schema_for;
use serde_json::{Value, json, to_value};

use crate::idl;

/// Writes or checks every generated file.
pub fn run(root: &Path, check: bool) -> Result<()> {
    let mut drifted = Vec::new();
    let schemas = schemas(root)?
        .into_iter()
        .map(|(path, text)| (format!("schema/{path}"), text.into_bytes()));
    let copies = crate::copies::all(root)?;
    for (path, content) in schemas.chain(grpc(root)?).chain(copies) {
        let file = root.join(&path);
        if fs::read(&file).is_ok_and(|stored| stored == content) {
            continue;
        }
        drifted.push(path);
        if !check {
            fs::create_dir_all(file.parent().context("a file in a folder")?)?;
            fs::write(&file, content).with_context(|| format!("writing {}", file.display()))?;
        }
    }
    if check && !drifted.is_empty() {
        bail!(
            "generated files are out of date, run `cargo xtask gen`: {}",
            drifted.join(", ")
        );
    }
    Ok(())
}

/// Returns the gateway's gRPC code and its descriptors. They are committed so that building the binary needs no protobuf
/// compiler.
fn grpc(root: &Path) -> Result<[(String, Vec<u8>); 2]> {
    let descriptors = protox::compile(["icn.proto"], [root.join("schema/icn")])?;
    let encoded = descriptors.encode_to_vec();
    let folder = tempfile::tempdir()?;
    tonic_prost_build::configure()
        .codec_path("crate::grpc::codec::Bounded")
        .emit_rerun_if_changed(false)
        .out_dir(folder.path())
        .compile_fds(descriptors)?;
    let code = fs::read(folder.path().join("icn.rs"))?;
    Ok(
        [("icn.rs", code), ("icn.bin", encoded)].map(|(name, content)| {
            (
                format!("relayer/resources/gateway/generated/{name}"),
                content,
            )
        }),
    )
}

fn schemas(root: &Path) -> Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    let mut put = |path: &str, value: &Value| -> Result<()> {
        let text = format!("{}\n", serde_json::to_string_pretty(value)?);
        files.insert(path.to_string(), text);
        Ok(())
    };
    let instantiate = to_value(schema_for!(InstantiateMsg))?;
    let execute = to_value(schema_for!(ExecuteMsg))?;
    let query = to_value(schema_for!(QueryMsg))?;
    let migrate = to_value(schema_for!(MigrateMsg))?;
    let mut answers: BTreeMap<&str, Value> = BTreeMap::new();
    for (query, answer) in QueryMsg::answers() {
        answers.insert(query, to_value(answer)?);
    }
    let group = idl::Interface {
        instantiate: instantiate.clone(),
        execute: execute.clone(),
        query: query.clone(),
        migrate: migrate.clone(),
        responses: to_value(&answers)?,
    };
    let group = group.into_idl("folkmoot-group", &crate_version(root, "group")?);
    put("folkmoot-group.json", &group)?;
    put("group/instantiate.json", &instantiate)?;
    put("group/execute.json", &execute)?;
    put("group/query.json", &query)?;
    put("group/migrate.json", &migrate)?;
    let data = to_value(schema_for!(Vec<BallotResult>))?;
    answers.insert("cast_ballots (data of the message)", data);
    put("group/answers.json", &to_value(answers)?)?;
    put("group/permissions.json", &permissions()?)?;
    let events: BTreeMap<_, _> = events::all().into_iter().collect();
    put("group/events.json", &to_value(events)?)?;
    put("group/errors.json", &error_codes(root)?)?;
    let ballot_box = idl::ballot_box();
    put("ballot-box/query.json", &ballot_box.query)?;
    put("ballot-box/answers.json", &ballot_box.responses)?;
    let box_version = crate_version(root, "ballot-box")?;
    let ballot_box = ballot_box.into_idl("folkmoot-ballot-box", &box_version);
    put("folkmoot-ballot-box.json", &ballot_box)?;
    let proxy = idl::proxy().into_idl("folkmoot-proxy", env!("CARGO_PKG_VERSION"));
    put("folkmoot-proxy.json", &proxy)?;
    let upgrade = idl::upgrade().into_idl("folkmoot-upgrade", env!("CARGO_PKG_VERSION"));
    put("folkmoot-upgrade.json", &upgrade)?;
    put("vectors/orders.json", &crate::vectors::orders()?)?;
    let statement = schema_for!(folkmoot_proxy::statement::Statement);
    put("relayer/statement.json", &to_value(statement)?)?;
    let statements = folkmoot_proxy::vectors::generate()?;
    put("vectors/statements.json", &statements)?;
    let messages = folkmoot_services::link_vectors::generate().map_err(anyhow::Error::msg)?;
    put("vectors/site-protocol.json", &messages)?;
    put("relayer/openapi.json", &folkmoot_daemon::api::openapi())?;
    files.extend(folkmoot_gateway::schemas().map(|(name, text)| (format!("icn/{name}"), text)));
    Ok(files)
}

/// Reads the version of a contract that doesn't use the workspace's.
fn crate_version(root: &Path, contract: &str) -> Result<String> {
    let path = format!("contracts/{contract}/Cargo.toml");
    let manifest = fs::read_to_string(root.join(&path))?;
    let version = manifest
        .lines()
        .find_map(|line| line.strip_prefix("version = "));
    let version = version.with_context(|| format!("{path} names no version"))?;
    Ok(version.trim_matches('"').to_owned())
}

/// Lists the group's error codes. Keeps each code that is already listed, with its values, so that the contract's tests
/// notice if one is removed or changed.
fn error_codes(root: &Path) -> Result<Value> {
    let listed = fs::read(root.join("schema/group/errors.json"))?;
    let mut listed: BTreeMap<String, Value> = serde_json::from_slice(&listed)?;
    for code in folkmoot_api::error::codes() {
        let mut values = Vec::new();
        for (name, kind) in code.values {
            values.push(format!("{name}: {}", kind.as_str()));
        }
        let mut sentence = code.sentence.to_owned();
        for (name, number) in code.constants {
            sentence = sentence.replace(&format!("{{{name}}}"), &number.to_string());
        }
        let entry = listed.entry(code.name.to_owned());
        let entry = entry.or_insert_with(|| json!({ "sentence": null, "values": values }));
        entry["sentence"] = sentence.into();
    }
    Ok(to_value(listed)?)
}

/// Who may send each message.
fn permissions() -> Result<Value> {
    let table: BTreeMap<_, _> = ExecuteMsg::PERMISSIONS
        .iter()
        .map(|(message, permission)| (message, snake(&format!("{permission:?}"))))
        .collect();
    Ok(to_value(table)?)
}

fn snake(name: &str) -> String {
    let mut out = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !out.is_empty() {
            out.push('_');
        }
        out.extend(letter.to_lowercase());
    }
    out
}
