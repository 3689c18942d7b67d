//! Spans in OTLP's binary form: the part of OpenTelemetry's `trace_service.proto` that Usher fills in.
//!
//! The messages are declared by hand because OpenTelemetry's crates would bring an SDK and an HTTP client for nine
//! small messages.

use std::collections::BTreeMap;

use api::Attribute;
use prost::{Message, Oneof};

const KIND_INTERNAL: i32 = 1;
const KIND_SERVER: i32 = 2;
const STATUS_ERROR: i32 = 2;

#[derive(Message)]
struct Export {
    #[prost(message, repeated, tag = "1")]
    resource_spans: Vec<ResourceSpans>,
}

#[derive(Message)]
struct ResourceSpans {
    #[prost(message, optional, tag = "1")]
    resource: Option<Resource>,
    #[prost(message, repeated, tag = "2")]
    scope_spans: Vec<ScopeSpans>,
}

#[derive(Message)]
struct Resource {
    #[prost(message, repeated, tag = "1")]
    attributes: Vec<KeyValue>,
}

#[derive(Message)]
struct ScopeSpans {
    #[prost(message, repeated, tag = "2")]
    spans: Vec<Span>,
}

#[derive(Message)]
struct Span {
    #[prost(bytes = "vec", tag = "1")]
    trace_id: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    id: Vec<u8>,
    #[prost(bytes = "vec", tag = "4")]
    parent_id: Vec<u8>,
    #[prost(string, tag = "5")]
    name: String,
    #[prost(int32, tag = "6")]
    kind: i32,
    #[prost(fixed64, tag = "7")]
    start_time_unix_nano: u64,
    #[prost(fixed64, tag = "8")]
    end_time_unix_nano: u64,
    #[prost(message, repeated, tag = "9")]
    attributes: Vec<KeyValue>,
    #[prost(message, optional, tag = "15")]
    status: Option<Status>,
}

#[derive(Message)]
struct Status {
    #[prost(int32, tag = "3")]
    code: i32,
}

#[derive(Message)]
struct KeyValue {
    #[prost(string, tag = "1")]
    key: String,
    #[prost(message, optional, tag = "2")]
    value: Option<AnyValue>,
}

#[derive(Message)]
struct AnyValue {
    #[prost(oneof = "Value", tags = "1, 3")]
    value: Option<Value>,
}

#[derive(Oneof)]
enum Value {
    #[prost(string, tag = "1")]
    Text(String),
    #[prost(int64, tag = "3")]
    Int(i64),
}

fn key_value(key: &str, attribute: Attribute) -> KeyValue {
    let value = match attribute {
        Attribute::Text(text) => Value::Text(text),
        Attribute::Number(number) => Value::Int(number.cast_signed()),
    };
    KeyValue { key: key.to_owned(), value: Some(AnyValue { value: Some(value) }) }
}

fn span(span: api::Span) -> Span {
    Span {
        trace_id: span.trace.to_be_bytes().into(),
        id: span.id.to_be_bytes().into(),
        parent_id: span.parent.map_or_default(|id| id.to_be_bytes().into()),
        name: span.name,
        kind: if span.is_request { KIND_SERVER } else { KIND_INTERNAL },
        start_time_unix_nano: span.interval.0,
        end_time_unix_nano: span.interval.1,
        attributes: span.attributes.into_iter().map(|(key, attribute)| key_value(key, attribute)).collect(),
        status: span.has_failed.then_some(Status { code: STATUS_ERROR }),
    }
}

/// The body of one request to a collector. Each node is an instance of the service `usher`.
pub(super) fn encode(spans: Vec<api::Span>) -> Vec<u8> {
    let mut nodes: BTreeMap<u64, Vec<Span>> = BTreeMap::new();
    for one in spans {
        nodes.entry(one.node).or_default().push(span(one));
    }
    let resource_spans = nodes.into_iter().map(|(node, spans)| {
        let names = [("service.name", "usher".to_owned()), ("service.instance.id", node.to_string())];
        let attributes = names.map(|(key, text)| key_value(key, Attribute::Text(text))).into();
        ResourceSpans { resource: Some(Resource { attributes }), scope_spans: vec![ScopeSpans { spans }] }
    });
    Export { resource_spans: resource_spans.collect() }.encode_to_vec()
}
