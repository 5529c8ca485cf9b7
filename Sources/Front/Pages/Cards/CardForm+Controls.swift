import Law

/// Controls of a form. The type of a field decides which control it gets.
extension CardForm {
    /// Up to this many codes are radio buttons.
    private static let radiosMost = 6
    /// Up to this many codes of a set are boxes to tick.
    private static let boxesMost = 14
    /// Up to this many codes are a list to choose from. Of a longer list, a clerk types a code or a word.
    private static let choicesMost = 40

    /// True if the field is answered with several controls, so that they need a common legend.
    func hasSeveralControls(_ field: Field) -> Bool {
        switch field.type {
        case .group, .flag: return true
        case .code(let name): return field.isSet || isRadio(name)
        default: return field.isSet
        }
    }

    private func isRadio(_ list: String) -> Bool {
        edition.codeList(list).map { $0.codes.count <= Self.radiosMost && !isTyped($0) } ?? false
    }

    private func isTyped(_ list: CodeList) -> Bool {
        list.codes.count > Self.choicesMost || CodeSearch(list: list, day: visit.today).isNumbered
    }

    /// Returns the control of a field.
    ///
    /// - Parameter label: name for a control without a visible one. Such a control is always a single one.
    func control(_ field: Field, named name: String, label: String? = nil) -> HTML {
        let control = Control(field: field, name: name, attributes: attributes(field, name, label))
        switch field.type {
        case .flag:
            let codes: [Choice] = [("true", visit(FieldWords.yes)), ("false", visit(FieldWords.no))]
            return label == nil ? picks(control, codes) + unknown(control) : select(control, codes)
        case .code(let name): return edition.codeList(name).map { code(control, $0, isSingle: label != nil) } ?? .empty
        case .settlement: return settlement(control)
        case .group: return .empty
        default: return text(control) + unknown(control)
        }
    }

    typealias Choice = (code: String, text: String)

    struct Control {
        var field: Field
        var name: String
        var attributes: HTML
        var id: String { CardForm.id(name) }
    }

    private func attributes(_ field: Field, _ name: String, _ label: String?) -> HTML {
        let id = Self.id(name)
        let isWrong = name == field.path && remarks.hasError(field)
        let hasRemarks = name == field.path && !remarks.problems(of: field).isEmpty
        let own: HTML = "id=\"\(id)\" name=\"\(name)\"\(" aria-label=\"\(label ?? "")\"", if: label != nil)"
        let described: HTML = " aria-describedby=\"\(id)-r\""
        return "\(own)\(described, if: hasRemarks)\(" aria-invalid=\"true\"", if: isWrong)"
    }

    // MARK: Codes

    private func code(_ control: Control, _ list: CodeList, isSingle: Bool) -> HTML {
        let chosen = typed.all(control.name)
        let codes: [Choice] = list.codes.filter { $0.isValid(on: visit.today) || chosen.contains($0.code) }
            .map { (code: $0.code, text: visit($0.labels).capitalizedFirst) }
        let unlisted: [Choice] = chosen.filter { !$0.isEmpty && list.code($0) == nil }.map { (code: $0, text: $0) }
        if control.field.isSet {
            return codes.count <= Self.boxesMost ? picks(control, codes + unlisted) : several(control, list, codes)
        }
        if isTyped(list) { return finder(control, list, typed[control.name]) + unknown(control) }
        if !isSingle, codes.count <= Self.radiosMost { return picks(control, codes + unlisted) + unknown(control) }
        return select(control, codes + unlisted) + unknown(control)
    }

    /// Returns radio buttons, or boxes for a set.
    private func picks(_ control: Control, _ codes: [Choice]) -> HTML {
        let chosen = typed.all(control.name)
        let kind = control.field.isSet ? "checkbox" : "radio"
        var picks = codes.map { code, text -> HTML in
            let input: HTML = "<input type=\"\(kind)\" name=\"\(control.name)\" value=\"\(code)\""
            return "<label class=\"pick\">\(input)\(" checked", if: chosen.contains(code))><span>\(text)</span></label>"
        }
        let canBeEmpty = control.field.unknownAllowed || !demanded.contains(control.field.number)
        if !control.field.isSet, canBeEmpty, chosen.contains(where: { !$0.isEmpty }) {
            // A radio button cannot be released, so a wrong choice needs a way back.
            let input: HTML = "<input type=\"radio\" name=\"\(control.name)\" value=\"\">"
            picks.append("<label class=\"pick\">\(input)<span>\(visit(Self.none))</span></label>")
        }
        let isWide = codes.reduce(0) { $0 + $1.text.count } > 44
        return "<div class=\"picks\(isWide ? " two" : "")\">\(picks)</div>"
    }

    private func select(_ control: Control, _ codes: [Choice], value: String? = nil) -> HTML {
        let chosen = value ?? typed[control.name]
        let options = codes.map { code, text -> HTML in
            "<option value=\"\(code)\"\(" selected", if: code == chosen)>\(text)</option>"
        }
        return "<select \(control.attributes)><option value=\"\">\(visit(Self.choose))</option>\(options)</select>"
    }

    /// Returns a control for each code of a set, and an empty one for the next.
    private func several(_ control: Control, _ list: CodeList, _ codes: [Choice]) -> HTML {
        let chosen = typed.all(control.name).filter { !$0.isEmpty }
        let controls = (chosen + [""]).enumerated().map { place, code -> HTML in
            var one = control
            let label = "\(words.name(control.field)) \(place + 1)"
            one.attributes = "name=\"\(control.name)\" aria-label=\"\(label)\""
            return isTyped(list) ? finder(one, list, code) : select(one, codes, value: code)
        }
        return "\(controls)" + add(control.field)
    }

    /// Returns a short input for a code of a long list, with the meaning beside it. The browser offers the codes.
    private func finder(_ control: Control, _ list: CodeList, _ typed: String) -> HTML {
        let search = CodeSearch(list: list, day: visit.today)
        let read = typed.isEmpty ? nil : search.code(for: typed)
        let found = typed.isEmpty || read != nil ? [] : search.codes(for: typed)
        // People type a name where they know no number.
        let width = search.isNumbered ? "w-s" : "w-m"
        let input: HTML = "<input \(control.attributes) class=\"\(width)\" value=\"\(search.shown(typed))\""
        let rest: HTML = " list=\"list-\(list.name)\" autocomplete=\"off\">"
        let meaning = read.map { visit($0.labels).capitalizedFirst } ?? ""
        let output: HTML = "<output>\(meaning)</output>"
        return "<span class=\"find\">\(input)\(rest)\(output)</span>" + guesses(control, typed, found, search)
    }

    /// Returns radio buttons for the codes that a typed word can mean. They take the place of the word.
    private func guesses(_ control: Control, _ typed: String, _ found: [Code], _ search: CodeSearch) -> HTML {
        guard !control.field.isSet, (1...Self.choicesMost).contains(found.count) else { return .empty }
        let name = TypedCard.guessBox(of: control.name)
        let picks = found.map { code -> HTML in
            let input: HTML = "<input type=\"radio\" name=\"\(name)\" value=\"\(code.code)\">"
            let text = search.short(code.code) + " " + visit(code.labels)
            return "<label class=\"pick\">\(input)<span>\(text)</span></label>"
        }
        let guessed = TypedCard.guessedWord(of: control.name)
        let word: HTML = "<input type=\"hidden\" name=\"\(guessed)\" value=\"\(typed)\">"
        return "\(word)<div class=\"picks two\" role=\"group\" aria-label=\"\(visit(Self.which))\">\(picks)</div>"
    }

    /// Returns the codes that the browser offers for the typed lists of some fields.
    func codeLists(of fields: [Field]) -> HTML {
        var names: [String] = []
        for field in fields.flatMap({ [$0] + $0.members }) {
            if let name = field.codeList, !names.contains(name) { names.append(name) }
        }
        let lists = names.compactMap { edition.codeList($0) }.filter(isTyped).map { list -> HTML in
            let search = CodeSearch(list: list, day: visit.today)
            if list.isOpen {
                // The titles of all articles are several times the size of the page. A script asks for those that fit.
                let source: HTML = "data-codes=\"/v1/codes/\(list.name)\" data-prefix=\"\(list.numberPrefix)\""
                return "<datalist id=\"list-\(list.name)\" \(source)></datalist>"
            }
            let options = list.codes.filter { $0.isValid(on: visit.today) }.map { code -> HTML in
                "<option value=\"\(search.short(code.code))\">\(visit(code.labels).capitalizedFirst)</option>"
            }
            return "<datalist id=\"list-\(list.name)\">\(options)</datalist>"
        }
        return "\(lists)"
    }

    /// Returns the settlements of the region that the same group names, or else of the region of the stored settlement.
    /// Without a region, returns an input for a name.
    private func settlement(_ control: Control) -> HTML {
        let value = typed[control.name]
        let chosen = Int64(value).flatMap { edition.settlement($0) }
        let named = CardDocument(kind: kind, edition: edition, day: visit.today).region(
            beside: control.field, in: typed)
        // Several settlements can have the name of the stored one, so its id must stay in the form.
        let region = named.isEmpty ? chosen?.region ?? "" : named
        let near = edition.settlements.filter { $0.region == region || $0.id == chosen?.id }
        let codes: [Choice] = near.map { (code: String($0.id), text: visit($0.labels)) }
        let isListed = value.isEmpty || chosen != nil
        guard !region.isEmpty, isListed else {
            return "<input \(control.attributes) class=\"w-m\" value=\"\(value)\">"
        }
        return select(control, codes.sorted { $0.text < $1.text })
    }

    // MARK: Texts

    private func text(_ control: Control) -> HTML {
        let value = typed[control.name]
        if control.field.isSet { return severalTexts(control) }
        // Browsers remove line breaks from the value of an input, so a correction of another field would change the
        // text.
        let isArea = control.field.isLongText || value.contains(where: \.isNewline)
        if isArea, case .text(let limit) = control.field.type {
            let language = control.field.textLanguage ?? visit.language
            let most: HTML = "data-letters=\"\(limit)\""
            let area: HTML = "<textarea \(control.attributes) lang=\"\(language.rawValue)\" \(most)"
            let left: HTML = " data-left=\"\(visit(Self.lettersLeft))\">"
            // The first line end after the tag is not part of the text.
            return "\(area)\(left)\n\(value)</textarea>"
        }
        let (size, more) = shape(control.field)
        let input: HTML = "<input \(control.attributes) class=\"\(size)\" value=\"\(value)\"\(more)>"
        guard let hint = hint(control.field) else { return input }
        return "\(input)<span class=\"hint\">\(visit(hint))</span>"
    }

    private func severalTexts(_ control: Control) -> HTML {
        let texts = typed.all(control.name).filter { !$0.isEmpty } + [""]
        let inputs = texts.enumerated().map { place, text -> HTML in
            let label = "\(words.name(control.field)) \(place + 1)"
            return "<input name=\"\(control.name)\" class=\"w-m\" aria-label=\"\(label)\" value=\"\(text)\">"
        }
        return "\(inputs)" + add(control.field)
    }

    /// Returns the class for the width of an input, and further attributes.
    private func shape(_ field: Field) -> (size: String, more: HTML) {
        switch field.type {
        case .day: ("w-day", " inputmode=\"numeric\" data-kind=\"day\"")
        case .time: ("w-time", " inputmode=\"numeric\"")
        case .iin, .bin: ("w-day", " inputmode=\"numeric\" data-kind=\"number\"")
        case .integer: ("w-s", " inputmode=\"numeric\"")
        case .decimal: ("w-sum", " inputmode=\"decimal\"")
        case .text(let limit): (limit <= 8 ? "w-s" : limit <= 64 ? "w-m" : limit <= 100 ? "w-n" : "w-l", .empty)
        default: ("w-m", .empty)
        }
    }

    private func hint(_ field: Field) -> Labels? {
        switch field.type {
        case .day: Self.dayHint
        case .time: Self.timeHint
        case .reference: Self.referenceHint
        default: nil
        }
    }

    private func unknown(_ control: Control) -> HTML {
        guard control.field.unknownAllowed else { return .empty }
        let name = TypedCard.unknownBox(of: control.name)
        let input: HTML = "<input type=\"checkbox\" name=\"\(name)\" value=\"\(FieldWords.unknown)\""
        let about: HTML = "<span class=\"hidden\">: \(words.name(control.field))</span>"
        let text: HTML = "<span>\(visit(FieldWords.notKnown))\(about)</span>"
        return "<label class=\"pick\">\(input)\(" checked", if: !typed[name].isEmpty)>\(text)</label>"
    }

    private static let lettersLeft = Labels(en: "Characters left:", kk: "Қалған таңба:", ru: "Осталось знаков:")
    private static let none = Labels(en: "Not stated", kk: "Көрсетілмеген", ru: "Не указано")
    private static let choose = Labels(en: "Choose", kk: "Таңдаңыз", ru: "Выберите")
    private static let which = Labels(en: "Which one do you mean?", kk: "Қайсысы?", ru: "Что имеется в виду?")
    private static let dayHint = Labels(en: "dd.mm.yyyy", kk: "кк.аа.жжжж", ru: "дд.мм.гггг")
    private static let timeHint = Labels(en: "dd.mm.yyyy hh:mm", kk: "кк.аа.жжжж сс:мм", ru: "дд.мм.гггг чч:мм")
    private static let referenceHint = Labels(en: "record number", kk: "жазба нөмірі", ru: "номер записи")
}
