//! Declares a kind of reason: a row for each, with its values and its sentence.
//!
//! Before version 4 of the rules, the state recorded sentences instead of values, and a log from that time must still
//! lead to the same digest. When you reword a sentence, keep the first wording after `was`.

macro_rules! reasons {
    (
        $(#[$doc:meta])* $kind:ident:
        $($name:ident $({ $($field:ident: $type:ty),+ })? => $sentence:literal $(was $first:literal)?,)+
    ) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $kind {
            $($name $({ $($field: $type),+ })?,)+
        }

        impl $kind {
            /// The name of the variant. Programs that use the API rely on it.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$name { .. } => stringify!($name),)+
                }
            }

            /// The sentence that older rules record.
            pub fn first_wording(&self) -> Box<str> {
                match self {
                    $(Self::$name $({ $($field),+ })? => reasons!(@first $($first)? $sentence),)+
                }
            }

            /// One of each, with default values: the tests pin their bytes.
            pub fn samples() -> Vec<Self> {
                vec![$(Self::$name $({ $($field: <$type>::default()),+ })?),+]
            }
        }

        impl std::fmt::Display for $kind {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {
                    $(Self::$name $({ $($field),+ })? => write!(f, $sentence),)+
                }
            }
        }
    };
    (@first $first:literal $($later:literal)?) => {
        std::fmt::format(format_args!($first)).into()
    };
}

pub(super) use reasons;
