//! Generates the gRPC services from `schema/icn/icn.proto`, without `protoc`.

use protox::prost::Message;

/// Holds a symbolic link to the schema, which `cargo package` replaces with a copy.
const FOLDER: &str = "proto";

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed={FOLDER}/icn.proto");
    let files = protox::compile(["icn.proto"], [FOLDER])?;
    std::fs::write(
        std::env::var("OUT_DIR")? + "/icn.bin",
        files.encode_to_vec(),
    )?;
    let builder = tonic_prost_build::configure().codec_path("crate::grpc::codec::Bounded");
    Ok(builder.compile_fds(files)?)
}
