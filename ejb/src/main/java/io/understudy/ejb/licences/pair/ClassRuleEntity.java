package io.understudy.ejb.licences.pair;

import io.understudy.ejb.management.TextArrayConverter;
import io.understudy.ejb.management.Versions;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;

/** The classes of main servers that a standby of one class may back. */
@Entity
@Table(name = "understudy_licence_class")
public class ClassRuleEntity {

    @Id
    @NotEmpty(message = "MISSING")
    private String name;

    @Convert(converter = TextArrayConverter.class)
    private List<String> backs;

    @Column(name = "backs_two")
    @Convert(converter = TextArrayConverter.class)
    private List<String> backsTwo;

    protected ClassRuleEntity() {}

    ClassRuleEntity(String name) {
        this.name = name;
    }

    String version() {
        return Versions.of(backs, backsTwo);
    }

    void update(ClassRule values) {
        backs = values.backs();
        backsTwo = values.backsTwo();
    }

    ClassRuleView toView() {
        return new ClassRuleView(name, List.copyOf(backs), List.copyOf(backsTwo), version());
    }
}
