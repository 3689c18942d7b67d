//! Describes stored types, and makes samples of them, by driving their `Deserialize`. Each run builds one value in
//! which every option is present and every list has one item. The runs go on until every variant of every enum was
//! built.

use std::any::type_name;
use std::collections::{BTreeMap, BTreeSet};

use booking::store::added;
use serde::de::value::U32Deserializer;
use serde::de::{
    self, DeserializeOwned, DeserializeSeed, Deserializer, EnumAccess, MapAccess, SeqAccess, VariantAccess, Visitor,
};

/// `Command` does not list its variants, whose numbers have gaps, so each number below this is tried.
const COMMAND_NUMBERS: u32 = 512;
/// The description of what takes no bytes, such as an added field of later rules. It is left out.
const NOTHING: &str = "";

/// A struct, or a variant of an enum with its number, by the full name of the type.
pub(crate) type Part = (&'static str, Option<u32>);

pub(crate) struct Trace<T> {
    /// A line for each part of `T` and of the types in it, such as `Money { amount: i64, currency: (u8, u8, u8) }`.
    pub(crate) lines: BTreeMap<Part, String>,
    pub(crate) samples: Vec<T>,
}

/// Traces `T` with the added fields that rules version `rules` has.
pub(crate) fn trace<T: DeserializeOwned>(rules: u32) -> Trace<T> {
    let (mut tracer, mut samples) = (Tracer::default(), Vec::new());
    let [low, high, ..] = rules.to_le_bytes();
    loop {
        tracer.has_more = false;
        match added::decode(&[0xff, low, high], |_| T::deserialize(&mut tracer)).unwrap() {
            Ok(sample) => samples.push(sample),
            Err(Error::NoSuchVariant) => continue,
            Err(error) => panic!("{} cannot be traced: {error}", type_name::<T>()),
        }
        if !tracer.has_more {
            return Trace { lines: tracer.lines, samples };
        }
    }
}

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("no variant has this number")]
    NoSuchVariant,
    #[error("{0}")]
    Refused(String),
}

impl de::Error for Error {
    fn custom<T: std::fmt::Display>(message: T) -> Self {
        Self::Refused(message.to_string())
    }
}

#[derive(Default)]
struct Tracer {
    lines: BTreeMap<Part, String>,
    /// The variants below which every variant was built.
    finished: BTreeSet<Part>,
    /// Whether this run has passed an enum that is not finished.
    has_more: bool,
    /// The types that are being built, outermost first.
    path: Vec<&'static str>,
    /// The description of the value that was built last.
    shape: String,
}

/// An enum while one of its variants is built.
struct EnumRun {
    name: &'static str,
    variants: &'static [&'static str],
    count: u32,
    number: u32,
    exists: bool,
    outer_has_more: bool,
}

/// A type's name without the modules, which may change freely.
fn short_name(full_name: &str) -> String {
    full_name.split_inclusive(['<', ' ', '(', '[']).map(|part| part.rsplit("::").next().unwrap_or_default()).collect()
}

impl Tracer {
    /// Whether a type is being built inside itself. Its options and lists then stay empty, so that the value ends.
    fn is_recursing(&self) -> bool {
        self.path.iter().enumerate().any(|(depth, name)| self.path[..depth].contains(name))
    }

    /// The variant to build next: one that is not finished, or else any.
    fn next_variant(&self, name: &'static str, count: u32) -> u32 {
        let unfinished = self.unfinished_variant(name, count).filter(|_| !self.is_recursing());
        unfinished.or_else(|| (0..count).find(|number| self.lines.contains_key(&(name, Some(*number))))).unwrap_or(0)
    }

    fn unfinished_variant(&self, name: &'static str, count: u32) -> Option<u32> {
        (0..count).find(|number| !self.finished.contains(&(name, Some(*number))))
    }

    /// Ends a struct or a variant, whose content `self.shape` describes.
    fn leave(&mut self, (name, number): Part, variant: &str) {
        let short = short_name(name);
        if !self.is_recursing() {
            let head = number.map_or_else(|| short.clone(), |number| format!("{short}::{number} {variant}"));
            self.lines.insert((name, number), format!("{} {}", head.trim_end(), self.shape).trim_end().to_owned());
        }
        self.path.pop();
        self.shape = short;
    }

    fn enter_enum(&mut self, name: &'static str, variants: &'static [&'static str]) -> EnumRun {
        self.path.push(name);
        let count = if variants.is_empty() { COMMAND_NUMBERS } else { variants.len() as u32 };
        let (number, outer_has_more) = (self.next_variant(name, count), std::mem::take(&mut self.has_more));
        EnumRun { name, variants, count, number, exists: false, outer_has_more }
    }

    fn leave_enum(&mut self, run: &EnumRun, is_built: bool) -> Result<(), Error> {
        let part = (run.name, Some(run.number));
        if !run.exists {
            self.finished.insert(part);
            self.path.clear();
            return Err(Error::NoSuchVariant);
        } else if !is_built {
            return Ok(());
        }
        if !self.is_recursing() {
            if !self.has_more {
                self.finished.insert(part);
            }
            self.has_more = self.unfinished_variant(run.name, run.count).is_some();
        }
        self.has_more |= run.outer_has_more;
        self.leave(part, run.variants.get(run.number as usize).unwrap_or(&""));
        Ok(())
    }

    fn fields<'de, V: Visitor<'de>>(&mut self, names: &[&str], visitor: V) -> Result<V::Value, Error> {
        let mut items = self.items(names.len());
        let value = visitor.visit_seq(&mut items)?;
        items.describe("{ ", names, " }");
        Ok(value)
    }

    fn items(&mut self, count: usize) -> Items<'_> {
        Items { tracer: self, left: count, shapes: Vec::new() }
    }

    /// A list or a map with one item.
    fn collection(&mut self) -> Items<'_> {
        self.items(usize::from(!self.is_recursing()))
    }
}

/// The fields of a struct, or the items of a tuple, list or map.
struct Items<'a> {
    tracer: &'a mut Tracer,
    left: usize,
    shapes: Vec<String>,
}

impl Items<'_> {
    fn build<'de, S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        let value = seed.deserialize(&mut *self.tracer)?;
        self.record(type_name::<S::Value>());
        Ok(value)
    }

    fn build_alone<'de, S: DeserializeSeed<'de>>(mut self, seed: S) -> Result<S::Value, Error> {
        let value = self.build(seed)?;
        self.describe("", &[], "");
        Ok(value)
    }

    fn record(&mut self, full_name: &str) {
        let shape = std::mem::take(&mut self.tracer.shape);
        let since = full_name.strip_prefix("booking::store::added::Added<").and_then(|rest| rest.rsplit(' ').next());
        self.shapes.push(match since.filter(|_| shape != NOTHING) {
            Some(since) => format!("{shape} since {}", since.trim_end_matches('>')),
            None => shape,
        });
    }

    fn describe(self, open: &str, names: &[&str], close: &str) {
        let with_name = |(nth, shape): (usize, &String)| match names.get(nth) {
            Some(name) => format!("{name}: {shape}"),
            None => shape.clone(),
        };
        let all: Vec<_> =
            self.shapes.iter().enumerate().filter(|(_, shape)| *shape != NOTHING).map(with_name).collect();
        self.tracer.shape = format!("{open}{}{close}", all.join(", "));
    }
}

impl<'de> SeqAccess<'de> for Items<'_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(left) = self.left.checked_sub(1) else { return Ok(None) };
        self.left = left;
        self.build(seed).map(Some)
    }
}

impl<'de> MapAccess<'de> for Items<'_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        self.build(seed)
    }
}

/// The variant that an enum is to build.
struct Variant<'a> {
    tracer: &'a mut Tracer,
    number: u32,
    /// Set once the enum has accepted the number.
    exists: &'a mut bool,
}

impl<'de> EnumAccess<'de> for Variant<'_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        Ok((seed.deserialize(U32Deserializer::new(self.number))?, self))
    }
}

impl<'a> Variant<'a> {
    fn content(self) -> &'a mut Tracer {
        *self.exists = true;
        self.tracer
    }
}

impl<'de> VariantAccess<'de> for Variant<'_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        self.content().shape.clear();
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        self.content().items(1).build_alone(seed)
    }

    fn tuple_variant<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.content().deserialize_tuple(count, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Result<V::Value, Error> {
        self.content().fields(fields, visitor)
    }
}

/// Every number is 1, which in most tests is the id of something that exists.
macro_rules! plain_values {
    ($($method:ident $visit:ident($($value:expr)?) $shape:expr,)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            $shape.clone_into(&mut self.shape);
            visitor.$visit($($value)?)
        }
    )*};
}

impl<'de> Deserializer<'de> for &mut Tracer {
    type Error = Error;

    plain_values! {
        deserialize_bool visit_bool(true) "bool",
        deserialize_u8 visit_u8(1) "u8",
        deserialize_u16 visit_u16(1) "u16",
        deserialize_u32 visit_u32(1) "u32",
        deserialize_u64 visit_u64(1) "u64",
        deserialize_u128 visit_u128(1) "u128",
        deserialize_i8 visit_i8(1) "i8",
        deserialize_i16 visit_i16(1) "i16",
        deserialize_i32 visit_i32(1) "i32",
        deserialize_i64 visit_i64(1) "i64",
        deserialize_i128 visit_i128(1) "i128",
        deserialize_f32 visit_f32(1.0) "f32",
        deserialize_f64 visit_f64(1.0) "f64",
        deserialize_char visit_char('a') "char",
        deserialize_str visit_str("a") "str",
        deserialize_string visit_str("a") "str",
        deserialize_bytes visit_bytes(&[1]) "[u8]",
        deserialize_byte_buf visit_bytes(&[1]) "[u8]",
        deserialize_unit visit_unit() NOTHING,
    }

    serde::forward_to_deserialize_any!(identifier ignored_any);

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(de::Error::custom("bincode cannot read a type that does not say what it expects"))
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let value = if self.is_recursing() { visitor.visit_none() } else { visitor.visit_some(&mut *self) }?;
        self.shape = format!("Option<{}>", self.shape);
        Ok(value)
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let mut items = self.collection();
        let value = visitor.visit_seq(&mut items)?;
        items.describe("[", &[], "]");
        Ok(value)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let mut items = self.collection();
        let value = visitor.visit_map(&mut items)?;
        items.describe("[(", &[], ")]");
        Ok(value)
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        let mut items = self.items(count);
        let value = visitor.visit_seq(&mut items)?;
        items.describe("(", &[], ")");
        Ok(value)
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        count: usize,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_tuple(count, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let name = type_name::<V::Value>();
        self.path.push(name);
        let value = self.fields(fields, visitor)?;
        self.leave((name, None), "");
        Ok(value)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let mut run = self.enter_enum(type_name::<V::Value>(), variants);
        let value = visitor.visit_enum(Variant { tracer: self, number: run.number, exists: &mut run.exists });
        self.leave_enum(&run, value.is_ok())?;
        value
    }
}
