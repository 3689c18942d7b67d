//! The macro that turns the rows of the command table into the [`Command`](super::Command) enum and its methods.

/// Expands to `$token`. A macro repetition has to mention `$payload` in order to repeat only for the rows that have
/// one.
macro_rules! with_payload {
    ($payload:ty, $token:tt) => {
        $token
    };
}
pub(super) use with_payload;

macro_rules! commands {
    (
        |$state:ident, $cx:ident, $actor:ident, $c:ident|
        $(
            $(#[$doc:meta])*
            $number:literal $name:ident $(($payload:ty))? -> $reply:ty {
                rule: $rule:expr,
                since: $since:expr, priority: $priority:expr, weight: $weight:expr,
                audit: $audit:expr,
                lost: $lost:expr,
            }
        )*
    ) => {
        /// A requested change to the state.
        #[derive(Debug, Clone, PartialEq)]
        #[repr(u16)]
        pub enum Command {
            $($(#[$doc])* $name $(($payload))? = $number,)*
        }

        $(const _: () = assert!(
            !$crate::store::legacy::commands::has_number($number),
            concat!("the number of ", stringify!($name), " belongs to an old command: take the next free one"),
        );)*

        const _: () = {
            use serde::de::{self, EnumAccess, VariantAccess as _};
            use serde::{Deserialize, Deserializer, Serialize, Serializer};

            use $crate::identity::audit::drafts::Draft;
            use $crate::command::define::with_payload;
            use $crate::state::{Context, State};
            use $crate::{Rejection, Reply, ReplyType};

            $($(impl Payload for $name {
                type Reply = $reply;

                fn into_command(self) -> Command {
                    Command::$name(<$payload>::from(self))
                }
            })?)*

            #[expect(unused_variables, reason = "most cells of the table do not look at the payload")]
            impl Command {
                pub const NAMES: &[&str] = &[$(stringify!($name)),*];
                /// The source text of each command's cell in the column `lost`.
                pub const LOSSES: &[&str] = &[$(stringify!($lost)),*];

                /// The rules version that introduced the command. Its [`Added`](crate::Added) fields may need a later
                /// version.
                pub fn since(&self) -> u32 {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => $since,)*
                    }
                }

                pub fn priority(&self) -> Priority {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => $priority,)*
                    }
                }

                /// The command's share of a log entry, out of [`ENTRY_WEIGHT_MAX`].
                pub fn weight(&self) -> u16 {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => $weight,)*
                    }
                }

                pub(crate) fn audit_draft(&self, $state: &State) -> Option<Draft> {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => Option::from($audit),)*
                    }
                }

                /// What happens if a restore loses the command. `state` is the one that the command was applied to.
                pub fn loss(&self, $state: &State) -> Loss {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => $lost,)*
                    }
                }

                pub(crate) fn run(
                    &self,
                    $state: &mut State,
                    $cx: &mut Context,
                    $actor: Actor,
                ) -> Result<Reply, Rejection> {
                    Ok(match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => <$reply as ReplyType>::into_reply($rule),)*
                    })
                }
            }

            // Written by hand because serde would number the variants by their position. A command without a payload is
            // encoded with `()`, which takes no bytes.
            impl Serialize for Command {
                fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                    match self {
                        $(Self::$name $((with_payload!($payload, $c)))? => {
                            let payload = ($(with_payload!($payload, $c),)?);
                            serializer.serialize_newtype_variant("Command", $number, stringify!($name), &payload)
                        })*
                    }
                }
            }

            struct Visitor;

            impl<'de> de::Visitor<'de> for Visitor {
                type Value = Command;

                fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                    f.write_str("a command")
                }

                fn visit_enum<D: EnumAccess<'de>>(self, data: D) -> Result<Command, D::Error> {
                    let (number, variant) = data.variant::<u32>()?;
                    match number {
                        $($number => variant
                            .newtype_variant::<($($payload,)?)>()
                            .map(|($(with_payload!($payload, $c),)?)| {
                                Command::$name $((with_payload!($payload, $c)))?
                            }),)*
                        _ => $crate::store::legacy::commands::read(number, variant),
                    }
                }
            }

            impl<'de> Deserialize<'de> for Command {
                fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                    deserializer.deserialize_enum("Command", &[], Visitor)
                }
            }
        };
    };
}
pub(super) use commands;
