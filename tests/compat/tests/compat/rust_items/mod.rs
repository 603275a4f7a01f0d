//! Names the public items of each release since f30740b, so that this test target stops compiling if one of them changes. Never edit a list to
//! make it compile.

/// The struct has exactly these fields, so a program's struct literal still compiles.
macro_rules! fields {
    ($($path:ident)::+: $($field:ident),+) => {
        const _: () = {
            let _ = |$($path)::+ { $($field: _),+ }| ();
        };
    };
}

/// The enum has these variants, with exactly these fields.
macro_rules! variants {
    ($path:path: $($variant:ident $(($($item:pat),*))? $({ $($field:ident),* })?),+) => {
        const _: () = {
            use $path as Subject;
            $(let _ = |value| matches!(value, Subject::$variant $(($($item),*))? $({ $($field: _),* })?);)+
        };
    };
}

/// The module or type has these functions, with this number of arguments.
macro_rules! functions {
    ($path:path: $($name:ident($($argument:ty),*)),+) => {
        const _: () = {
            use $path as subject;
            $(let _: fn($($argument),*) -> _ = subject::$name;)+
        };
    };
}

/// The module has these items.
macro_rules! names {
    ($path:path: $($name:ident),+) => {
        #[expect(unused_imports, reason = "it only has to compile")]
        const _: () = {
            use $path as module;
            $(use module::$name as _;)+
        };
    };
}

mod chain;
mod commons;
mod contracts;
mod contracts_6a8c008;
mod exhaustive;
mod functions_80006bb4;
mod functions_bd93b99e;
mod functions_d9e080df;
mod relayer;
mod relayer_6a8c008;
mod store_traits;
mod traits;
