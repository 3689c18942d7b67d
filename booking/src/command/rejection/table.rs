//! The macro that declares an enum of rejection reasons, with one row for each reason, its values and its sentence.
//!
//! Before rules version 4, the state recorded sentences instead of values, and a log from that time must still lead to
//! the same digest. When you reword a sentence, keep the original wording after `was`.
//!
//! The API derives its `reason` codes from the names of the variants, so renaming one needs a line in the changelog.

macro_rules! reasons {
    (
        $(#[$doc:meta])* $kind:ident:
        $(
            $name:ident $({ $($field:ident: $type:ty),+ })?
                => $sentence:literal $(was $first:literal)?,
        )+
    ) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $kind {
            $($name $({ $($field: $type),+ })?,)+
        }

        impl $kind {
            pub const NAMES: &[&str] = &[$(stringify!($name)),+];

            /// The name of the variant, from which the API derives its `reason` code.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$name { .. } => stringify!($name),)+
                }
            }

            /// The sentence that was recorded before rules version 4: the text after `was` if there is one, and
            /// otherwise the current sentence.
            pub fn first_wording(&self) -> Box<str> {
                match self {
                    $(Self::$name $({ $($field),+ })? => reasons!(@first $($first)? $sentence),)+
                }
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
