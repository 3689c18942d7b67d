//! Unit tests of `letters::originals`.

use std::collections::BTreeSet;

use api::internals::letters::originals::original;
use api::internals::letters::sheet::Sheet;
use api::internals::letters::templates::{Values, fill, names, parts, values};
use booking::letters::templates::{Language, Occasion};

/// With all values, and with none.
fn each_way(occasion: Occasion) -> [Values; 2] {
    let bare: Values = values(occasion, &Sheet::default());
    let known = names(occasion).chain(parts(occasion)).map(|name| (name, format!("<{name}>").into()));
    [known.collect(), bare.into_iter().chain(parts(occasion).map(|name| (name, "".into()))).collect()]
}

#[test]
fn every_occasion_has_words_that_work_in_every_language() {
    for occasion in Occasion::ALL {
        let mut named = BTreeSet::new();
        for language in Language::ALL {
            let (subject, text) = original(*occasion, *language);
            assert!(
                subject.contains("{{ event }}") && (text.contains("{{ shows }}") || *occasion == Occasion::Thanks),
                "{occasion:?} {language:?}"
            );
            for values in each_way(*occasion) {
                for source in [subject, text] {
                    fill(source, &values, false).unwrap_or_else(|why| panic!("{occasion:?} {language:?}: {why:?}"));
                }
            }
            let is_named = |name: &&str| text.contains(&format!("{{{{ {name} }}}}"));
            named.insert(names(*occasion).filter(is_named).collect::<Vec<_>>().join(" "));
        }
        assert_eq!(named.len(), 1, "all languages say the same of {occasion:?}: {named:?}");
    }
}
