//! The types that are stored or sent by themselves, and the line by which a value of one is frozen: a label, the bytes
//! in hex, and for some a text that must not change either.

use std::collections::BTreeMap;
use std::fmt::Debug;

use booking::command::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::finance::books::month_report::MonthFigures;
use booking::finance::books::tills::Totals;
use booking::finance::lost_sales::contents::{OrderContents, RefundContents};
use booking::identity::audit::Action;
use booking::integrations::change_feed::Object;
use booking::messages::MessageKind;
use booking::operations::archive::{ArchiveKey, ArchivedOrder};
use booking::operations::backups::lost_changes::LossTopic;
use booking::selling::orders::OrderStep;
use booking::selling::orders::lines::Product;
use booking::selling::packages::renewal::{Origin, RightState};
use booking::selling::reservations::ReservationMessageKind;
use booking::store::added;
use booking::{Command, Record, RecordKey, Rejection, Reply, Request, Resource};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::tracer::{Part, Trace, trace};

/// Encodes with fixed-width integers, so that a changed integer type changes the bytes.
fn encode(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::new();
    added::encode(&mut bytes, |bytes| bincode::serialize_into(bytes, value).unwrap());
    bytes
}

pub(super) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> bincode::Result<T> {
    added::decode(bytes, |body| bincode::deserialize(body)).unwrap()
}

/// The name of a value's variant, taken from the start of its `Debug` output.
pub(super) fn variant(value: &dyn Debug) -> String {
    format!("{value:?}").split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default().to_owned()
}

/// A line without its kind.
fn line(value: &(impl Serialize + Debug), text: &str) -> String {
    format!("{} {} {text}", variant(value), hex::encode(encode(value))).trim_end().to_owned()
}

type Rewrite = dyn Fn(&[u8]) -> bincode::Result<String>;

pub(super) struct Kind {
    pub(super) name: &'static str,
    /// Traces the type under a rules version, and encodes the samples.
    pub(super) trace: fn(u32) -> Trace<Vec<u8>>,
    /// Decodes bytes, and returns their line as the current code writes it, without the kind.
    pub(super) rewrite: Box<Rewrite>,
}

trait Stored: Serialize + DeserializeOwned + PartialEq + Debug + 'static {}
impl<T: Serialize + DeserializeOwned + PartialEq + Debug + 'static> Stored for T {}

fn trace_encoded<T: Stored>(rules: u32) -> Trace<Vec<u8>> {
    let Trace { lines, samples } = trace::<T>(rules);
    let encoded = samples.iter().map(|sample| {
        let bytes = encode(sample);
        assert_eq!(&decode::<T>(&bytes).unwrap(), sample, "it does not come back as it went in");
        bytes
    });
    Trace { lines, samples: encoded.collect() }
}

fn with_text<T: Stored>(name: &'static str, text: fn(&T) -> Box<str>) -> Kind {
    let rewrite = move |bytes: &[u8]| decode(bytes).map(|value| line(&value, &text(&value)));
    Kind { name, trace: trace_encoded::<T>, rewrite: Box::new(rewrite) }
}

fn plain<T: Stored>(name: &'static str) -> Kind {
    with_text::<T>(name, |_| "".into())
}

/// A reason's text is the sentence that older rules record for it.
pub(super) fn all() -> Vec<Kind> {
    vec![
        plain::<Command>("Command"),
        with_text("AnswerFault", AnswerFault::first_wording),
        with_text("ArchiveKey", |key: &ArchiveKey| key.index_hash().to_string().into()),
        with_text("Conflict", Conflict::first_wording),
        with_text("PlanDefect", PlanDefect::first_wording),
        with_text("Violation", Violation::first_wording),
        plain::<Action>("Action"),
        plain::<ArchivedOrder>("ArchivedOrder"),
        plain::<LossTopic>("LossTopic"),
        plain::<MessageKind>("MessageKind"),
        plain::<MonthFigures>("MonthFigures"),
        plain::<Object>("Object"),
        plain::<OrderContents>("OrderContents"),
        plain::<OrderStep>("OrderStep"),
        plain::<Origin>("RightOrigin"),
        plain::<Product>("Product"),
        plain::<Record>("Record"),
        plain::<RecordKey>("RecordKey"),
        plain::<RefundContents>("RefundContents"),
        plain::<Rejection>("Rejection"),
        plain::<Reply>("Reply"),
        plain::<Request>("Request"),
        plain::<ReservationMessageKind>("ReservationMessageKind"),
        plain::<Resource>("Resource"),
        plain::<RightState>("RightState"),
        plain::<Totals>("Totals"),
    ]
}

/// The description of every stored type under a rules version, in alphabetical order.
pub(super) fn describe(rules: u32) -> Vec<String> {
    let parts: BTreeMap<Part, String> = all().iter().flat_map(|kind| (kind.trace)(rules).lines).collect();
    let mut lines: Vec<String> = parts.into_values().collect();
    lines.sort();
    lines
}
